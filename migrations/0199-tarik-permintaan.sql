-- A request to take an import back, and a proposed local list, can be withdrawn and refused. Their row is deleted, because
-- an earlier release would take a marked one for a waiting one. `usul_tindakan` keeps the reason, in the name of whoever
-- ended the request; these columns then say who had made it, and when.
alter table usul_tindakan add column pengusul_id uuid;
alter table usul_tindakan add column diusulkan_pada timestamptz;

create policy tarik on impor_tarik for delete using (
  dalam_lingkup(kode_kabkota, null) and not menentukan and peran_sesi() in ('admin_kabkota', 'pusdatin'));
grant delete on impor_tarik to setara_petugas, setara_nasional;
-- for those who hear when a request is late
create policy awasi on impor_tarik for select using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() = case kode_kabkota when '0000' then 'menteri' else 'kepala_opd' end);

-- The key `penetapan_daerah_diusulkan` keeps a list that was decided.
create policy tarik on usul_daerah for delete using (
  dalam_lingkup(kode_kabkota, null) and (petugas_id = petugas_sesi() or peran_sesi() = 'penandatangan'));
grant delete on usul_daerah to setara_petugas;

-- The second officer refuses initials in the same way: they are deleted, and an ended row keeps the reason.
create policy tolak on paraf for delete using (
  dalam_lingkup(kode_kabkota, kode_desa) and segel_tampak(segel) and diakui_sesi() and peran_sesi() in ('kepala_opd', 'pusdatin'));
create policy tolak on usul_tindakan for insert with check (
  petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(diambil_pada) and sebab_penolakan is not null
  and pengusul_id <> petugas_id);
-- squawk-ignore ban-drop-constraint
alter table usul_tindakan drop constraint usul_perkara_utuh;
alter table usul_tindakan add constraint usul_perkara_utuh check (num_nonnulls(perkara_id, urutan, isi_enc) in (0, 3)
  and (perkara_id is null or isi = '{}' and (peran = 'verifikator' or sebab_penolakan is not null))) not valid;
