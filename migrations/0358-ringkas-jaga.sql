-- When a whole regency was marked. Its rebuild waits until an import has ended.
alter table ringkas_basi add column waktu timestamptz;
-- The last time that the nightly comparison had to mend rows, for the installation's status.
alter table ringkas_kabkota add column selisih_pada timestamptz;
grant update (selisih_pada) on ringkas_kabkota to setara_pekerja;

-- Sealing and erasing delete a person's rows at once, as the system. The right to update only locks a row.
drop policy lingkup on ringkas_orang;
create policy lingkup on ringkas_orang for select using (dalam_lingkup(kode_kabkota, kode_desa)
  and likely(peran_sesi() in ('sistem', 'kepala_opd', 'verifikator', 'operator_desa', 'petugas_lapangan', 'pusdatin')
    and (not terpencar or current_setting('app.desa', true) = '')));
create policy isi on ringkas_orang for insert with check (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
create policy hapus on ringkas_orang for delete using (likely(dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem'));
create policy kunci on ringkas_orang for update using (likely(dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem'))
  with check (false);
grant delete, update (bantuan) on ringkas_orang to setara_petugas, setara_nasional, setara_pekerja;
drop policy lingkup on ringkas_keluarga;
create policy lingkup on ringkas_keluarga for select using (dalam_lingkup(kode_kabkota, kode_desa)
  and likely(peran_sesi() in ('sistem', 'kepala_opd', 'verifikator', 'operator_desa', 'petugas_lapangan', 'pusdatin')
    and (not terpencar or current_setting('app.desa', true) = '')));
create policy isi on ringkas_keluarga for insert with check (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
create policy hapus on ringkas_keluarga for delete using (likely(dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem'));
create policy kunci on ringkas_keluarga for update using (likely(dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem'))
  with check (false);
grant delete, update (bantuan) on ringkas_keluarga to setara_petugas, setara_nasional, setara_pekerja;

-- The mark for what another function has written with the owner's rights: a cluster lets no transaction write under two roles.
create function tandai_basi(kabkota text, ids uuid[]) returns void
language plpgsql security definer set search_path = pg_catalog, public as $$
declare
  id uuid := gen_random_uuid();
  kini timestamptz := public.jam();
begin
  insert into public.ringkas_basi (basi_id, tentang, waktu, kode_kabkota) values (id, ids, kini, kabkota);
end $$;
revoke execute on function tandai_basi from public;
grant execute on function tandai_basi to setara_pekerja;
