-- squawk-ignore-file ban-drop-constraint
-- A backup was copied to the destinations off the machine, or that failed.
alter table cadangan drop constraint cadangan_jenis_check;
alter table cadangan add constraint cadangan_jenis_check
  check (jenis in ('dibuat', 'dicoba', 'dipulihkan', 'disalin')) not valid;
