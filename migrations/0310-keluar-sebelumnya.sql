-- Rupiah of `jumlah` that were paid already or stay on an earlier sheet, so that this one did not carry them. Null in older rows.
alter table anggaran_keluar add column sebelumnya integer;
