-- One officer's absence stops no case.
-- squawk-ignore-file ban-drop-constraint, constraint-missing-not-valid, adding-serial-primary-key-field

-- Whoever typed a form may take one more class, at the desk. Never that of the visit, and never a third.
alter table pelaku add column kedua boolean not null default false;
alter table pelaku add column kelas_awal text;
alter table pelaku drop constraint pelaku_pkey;
alter table pelaku add constraint pelaku_pkey primary key (akar_id, petugas_id, kedua, kode_kabkota);
alter table pelaku add constraint pelaku_meja check (case when kedua
  then kelas_awal is not distinct from 'pengisi' and kelas in ('verifikator', 'pemeriksa', 'penelaah', 'penyaring', 'pemutus')
  else kelas_awal is null end) not valid;
alter table pelaku add constraint pelaku_pengetik foreign key (akar_id, petugas_id, kelas_awal, kode_kabkota)
  references pelaku (akar_id, petugas_id, kelas, kode_kabkota) not valid;

-- A stand-in's role for the days of an absence. Whoever may end the absence may end the role with it.
alter table penugasan add column mengganti_id uuid; -- the officer who is away
create policy akhiri_pengganti on penugasan for update
  using (mengganti_id is not null and peran_sesi() in ('kepala_opd', 'admin_kabkota') and dalam_lingkup(left(kode_wilayah, 4), null)
    and sampai > greatest(mulai, (jam() at time zone 'Asia/Jakarta')::date))
  with check (sampai = greatest(mulai, (jam() at time zone 'Asia/Jakarta')::date));
-- Any policy's check admits a row, so the older one must not let these officers choose another day.
alter policy akhiri on penugasan with check (sampai is not null
  and (current_user = 'setara_pekerja' or petugas_id <> petugas_sesi() and peran_sesi() in ('admin_kabkota', 'pusdatin')));

-- An absence lets a head invite a reviewer from outside, so only who answers for the office records one.
alter policy buat on cuti with check (
  baru_saja(waktu) and oleh_petugas_id = petugas_sesi() and dalam_lingkup(left(kode_wilayah, 4), null)
  and peran_sesi() in ('kepala_opd', 'admin_kabkota'));

-- The open visits of an officer who leaves go to a colleague.
alter policy catat on kunjungan_keluarga with check (
  dicatat_oleh = petugas_sesi() or hasil is null and peran_sesi() = 'admin_kabkota');
grant update (pengunjung_id) on kunjungan_keluarga to setara_petugas;
