-- A token or link that an officer made for somebody else opens nothing until a confirmation names it. Until then its
-- session has no officer, no role and no region (src/platform/db/transaction.ts), so every policy refuses it.
-- squawk-ignore-file constraint-missing-not-valid, ban-drop-constraint

-- `wajib_diakui` is false for what was made before this rule: that goes on as it did.
alter table petugas_token add column wajib_diakui boolean not null default false;
alter table petugas_token alter column wajib_diakui set default true;
alter table petugas_token add column oleh_petugas_id uuid; -- who made it; null: the command line, or before this rule
alter table petugas_token alter column oleh_petugas_id set default nullif(current_setting('app.petugas', true), '')::uuid;
alter table petugas_undangan add column wajib_diakui boolean not null default false;
alter table petugas_undangan alter column wajib_diakui set default true;

-- As before; and no officer passes a new token or link off as an old one, or as the command line's.
alter policy buat on petugas_token with check (current_user = 'setara_pekerja'
  or wajib_diakui and oleh_petugas_id = petugas_sesi() and ((current_user = 'setara_nasional' and peran_sesi() = 'pusdatin')
    or (peran_sesi() = 'admin_kabkota' and kode_wilayah <> '' and dalam_lingkup(kode_wilayah, null))));
alter policy buat on petugas_undangan with check (
  current_user = 'setara_pekerja' or (wajib_diakui and baru_saja(created_at) and oleh_petugas_id = petugas_sesi()
    and (jenis = 'sendiri' or (jenis <> 'operator' and current_user = 'setara_nasional' and peran_sesi() = 'pusdatin')
      or (jenis <> 'operator' and peran_sesi() = 'admin_kabkota' and kode_wilayah <> ''
        and dalam_lingkup(kode_wilayah, null)))));
alter policy penelaah on petugas_undangan with check (wajib_diakui
  and peran_sesi() = 'kepala_opd' and oleh_petugas_id = petugas_sesi() and penelaah_id = petugas_id and jenis = 'pertama'
  and kode_wilayah <> '' and dalam_lingkup(kode_wilayah, null) and baru_saja(created_at));

-- An administrator ends no link that another regency made.
alter policy cabut on petugas_undangan with check (dicabut is not null
  and (current_user = 'setara_pekerja' or petugas_id = petugas_sesi() or peran_sesi() = 'pusdatin'
    or peran_sesi() = 'admin_kabkota' and (kode_wilayah = '' or dalam_lingkup(kode_wilayah, null))));

-- The hashes of the tokens and links that were confirmed. Besides a head, these confirm: a second officer of Pusdatin
-- what the ministry made, and the account's owner (`oleh_pemilik`).
alter table pengakuan add column hash_diakui bytea[] not null default '{}';
alter table pengakuan add column oleh_pemilik boolean not null default false;
alter table pengakuan drop constraint pengakuan_oleh_peran_check;
alter table pengakuan add constraint pengakuan_oleh_peran_check check (oleh_peran in ('kepala_opd', 'pusdatin'));
alter policy buat on pengakuan with check (baru_saja(waktu) and diakui_sesi() and (current_user = 'setara_pekerja'
  or case when oleh_pemilik then petugas_id = petugas_sesi() and oleh_petugas_id is null
    else oleh_petugas_id = petugas_sesi() and oleh_peran = peran_sesi() end));
grant insert on pengakuan to setara_nasional;
