-- 'berkas': the row had no date of its own, and has the one that was given for its whole file.
-- squawk-ignore ban-drop-constraint
alter table pembayaran drop constraint pembayaran_tanggal_ragu;
alter table pembayaran add constraint pembayaran_tanggal_ragu check (tanggal_ragu in ('kosong', 'dini', 'berkas')) not valid;
