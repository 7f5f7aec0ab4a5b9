-- squawk-ignore-file ban-drop-constraint
-- The state of each field that is decided for a whole file. It holds no values.
-- Empty: the row is decided alone. Null: an earlier version stored it, and it is not sorted yet.
alter table impor_beda add column kolom jsonb;
grant update (kolom) on impor_beda to setara_petugas, setara_nasional, setara_pekerja;

-- 'tak_beda': an earlier version made work of values that say the same.
alter table impor_beda drop constraint impor_beda_hasil_check;
alter table impor_beda add constraint impor_beda_hasil
  check (hasil in ('sama', 'lain', 'diterapkan', 'diabaikan', 'dibatalkan', 'tak_beda')) not valid;
