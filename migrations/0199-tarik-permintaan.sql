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
