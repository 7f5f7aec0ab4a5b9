-- 'sebagian': the part of a denied payment that two officers have found received.
-- squawk-ignore ban-drop-constraint
alter table pembayaran drop constraint pembayaran_ditandai;
alter table pembayaran add constraint pembayaran_ditandai check (
  ditandai in ('pengambil_lain', 'pengganti', 'ralat', 'nama_lain', 'keterangan', 'rekening_lain', 'sebagian')) not valid;
