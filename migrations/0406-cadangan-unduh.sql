-- squawk-ignore-file ban-drop-constraint
-- A village's operator downloaded a backup as one file.
alter table cadangan drop constraint cadangan_jenis_check;
alter table cadangan add constraint cadangan_jenis_check
  check (jenis in ('dibuat', 'dicoba', 'dipulihkan', 'disalin', 'diunduh')) not valid;
