-- squawk-ignore-file ban-drop-constraint
-- 'keterangan': a program's paid row has a cell about which a page would have asked. That cell is in kata_pengirim_enc.
alter table pembayaran drop constraint pembayaran_ditandai;
alter table pembayaran add constraint pembayaran_ditandai
  check (ditandai in ('pengambil_lain', 'pengganti', 'ralat', 'nama_lain', 'keterangan')) not valid;

-- Work that no page of the file shows: a row denies a disability or pregnancy; somebody stays when the file is taken back.
-- 'diganti': a row names somebody else in this person's place.
alter table impor_beda drop constraint impor_beda_hal_check;
alter table impor_beda add constraint impor_beda_hal check (hal in ('baru', 'mungkin', 'ragu', 'lengkap', 'bantuan', 'anak',
  'keluarga', 'alamat', 'data', 'meninggal', 'pindah', 'hidup', 'sendiri', 'kesehatan', 'tetap', 'diganti')) not valid;

comment on table pasangan_ragu is
  'A record that a file has made, and somebody known who it may be. It gets no aid until their pair is judged.';
