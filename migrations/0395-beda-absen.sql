-- squawk-ignore-file ban-drop-constraint
-- 'absen': a file of residents lacks somebody whom an earlier file of its source had.
alter table impor_beda drop constraint impor_beda_hal;
alter table impor_beda add constraint impor_beda_hal check (hal in ('baru', 'mungkin', 'ragu', 'lengkap', 'bantuan', 'anak',
  'keluarga', 'alamat', 'data', 'meninggal', 'pindah', 'hidup', 'sendiri', 'kesehatan', 'tetap', 'diganti', 'absen')) not valid;
