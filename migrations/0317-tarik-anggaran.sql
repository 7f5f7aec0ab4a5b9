-- The region whose lines of this round the file or sheet had: from then on, "paid" needs an order there.
-- Null: an earlier release sent it, it went with a later round, or it is unplanned aid.
alter table anggaran_keluar add column kode_wilayah text;
alter table anggaran_keluar add constraint anggaran_keluar_wilayah check (kode_wilayah ~ '^[0-9]{4,10}$') not valid;
-- When a copy last repeated its amount.
alter table anggaran_keluar add column disalin timestamptz;
create policy salin on anggaran_keluar for update to setara_petugas
  using (dalam_lingkup(kode_kabkota, null) and program = current_setting('app.anggaran', true) and diakui_sesi());

-- A withdrawn line may go out again, also after a rollback. Its ended order keeps the history.
create policy tarik on anggaran_keluar for delete to setara_petugas
  using (dalam_lingkup(kode_kabkota, null) and current_setting('app.perintah', true) <> '');
grant update (disalin), delete on anggaran_keluar to setara_petugas;

-- The head of a district confirms for its villages.
-- squawk-ignore ban-drop-constraint
alter table perintah_putusan drop constraint perintah_putusan_peran_check;
alter table perintah_putusan add constraint perintah_putusan_peran check (peran in ('verifikator', 'camat')) not valid;
