-- A row with neither an origin nor an amount is a place from the queue, which the list would have given with the change.
alter table ubahan_tahan drop constraint ubahan_tahan_utuh;
alter table ubahan_tahan add constraint ubahan_tahan_utuh check (asal_id is null or nilai_enc is null) not valid;
-- To find those, the minister's list is first computed with the waiting changes.
grant select, insert, delete on fakta_butir to setara_nasional;

-- Once the change is confirmed, that place is a debt.
alter table kelayakan_utang add column ubahan_id uuid;
alter table kelayakan_utang drop constraint utang_sebab;
alter table kelayakan_utang add constraint utang_sebab
  check ((perkara_id is null) = (urutan is null) and num_nonnulls(perkara_id, kematian_id, ubahan_id) = 1) not valid;
create policy tertunda_sistem on kelayakan_utang as restrictive for insert to setara_petugas, setara_nasional
  with check (ubahan_id is null);
-- An earlier release would find no authority for its arrears. After a rollback, the debt waits for the next upgrade.
create policy tertunda on kelayakan_utang as restrictive
  using (likely(ubahan_id is null or current_setting('app.utang_ubahan', true) = 'ya'));
