-- A row with neither an origin nor an amount is a place from the queue, which the list would have given with the change.
-- squawk-ignore ban-drop-constraint
alter table ubahan_tahan drop constraint ubahan_tahan_utuh;
alter table ubahan_tahan add constraint ubahan_tahan_utuh check (asal_id is null or nilai_enc is null) not valid;
-- To find those, the minister's list is first computed with the waiting changes.
grant select, insert, delete on fakta_butir to setara_nasional;

-- Once the change is confirmed, that place is a debt.
alter table kelayakan_utang add column ubahan_id uuid;
-- squawk-ignore ban-drop-constraint
alter table kelayakan_utang drop constraint utang_sebab;
alter table kelayakan_utang add constraint utang_sebab
  check ((perkara_id is null) = (urutan is null) and num_nonnulls(perkara_id, kematian_id, ubahan_id) = 1) not valid;
-- Only a job adds one. An earlier release would find no authority for its arrears, so after a rollback it waits for the next upgrade.
alter policy lingkup on kelayakan_utang
  using (dalam_lingkup(kode_kabkota, null) and perkara_tampak(perkara_id)
    and likely(current_setting('app.susulan', true) = 'ya' or disusulkan is null or peran_sesi() = 'sistem')
    and likely(ubahan_id is null or current_setting('app.utang_ubahan', true) = 'ya'))
  with check (dalam_lingkup(kode_kabkota, null) and perkara_tampak(perkara_id)
    and (ubahan_id is null or current_user = 'setara_pekerja'));
-- Whoever settles other debts settles it too.
create policy lunasi on kelayakan_utang for update using (false)
  with check (dalam_lingkup(kode_kabkota, null) and ubahan_id is not null);
