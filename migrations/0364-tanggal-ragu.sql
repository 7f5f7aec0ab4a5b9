-- Why a payment's date is in doubt. 'kosong': its report had only a placeholder, so it has the day of its list.
-- 'dini': cash that is dated before its round was opened, and nobody has said that this is true.
alter table pembayaran add column tanggal_ragu text;
alter table pembayaran add constraint pembayaran_tanggal_ragu check (tanggal_ragu in ('kosong', 'dini')) not valid;
