-- As in pembayaran: the row had only a placeholder ('kosong') or no date ('berkas'), so tanggal is its file's.
alter table pembayaran_lepas add column tanggal_ragu text;
alter table pembayaran_lepas add constraint pembayaran_lepas_tanggal_ragu check (tanggal_ragu in ('kosong', 'berkas')) not valid;
