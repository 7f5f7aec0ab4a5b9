-- squawk-ignore-file ban-drop-constraint
-- The head of the social office accredits organisations and invites their companions, as the command line does.

-- How many families each of its companions may enter in a day.
alter table lembaga add column batas_harian smallint not null default 25;
alter table lembaga add constraint lembaga_batas check (batas_harian between 1 and 100) not valid;
alter table lembaga add column ditangguhkan timestamptz;

create or replace view pendamping_kini as
  select p.pendamping_id, p.nama, p.petugas_id, l.nama as lembaga, l.kecamatan, p.kode_kabkota
  from pendamping p join lembaga l on l.lembaga_id = p.lembaga_id
  where p.ditangguhkan is null and l.ditangguhkan is null
    and greatest(p.tanggal_kode_etik, p.mulai, l.mulai) <= (jam() at time zone 'Asia/Jakarta')::date
    and coalesce(least(p.sampai, l.sampai), 'infinity') > (jam() at time zone 'Asia/Jakarta')::date;

-- The numbered places end at the highest limit that a head can set.
alter table persetujuan drop constraint persetujuan_sepuluh;
alter table persetujuan add constraint persetujuan_nomor_hari check (nomor_hari between 1 and 100) not valid;
alter table persetujuan drop constraint persetujuan_tiga_puluh;
alter table persetujuan add constraint persetujuan_nomor_terbuka check (nomor_terbuka between 1 and 300) not valid;
alter table dampingan_perubahan drop constraint dampingan_perubahan_sepuluh;
alter table dampingan_perubahan add constraint dampingan_perubahan_nomor check (nomor_hari between 1 and 100) not valid;

-- A client who takes no voice calls is asked in writing or by video.
alter table panggilan_balik drop constraint panggilan_balik_cara_check;
alter table panggilan_balik add constraint panggilan_balik_cara
  check (cara in ('telepon', 'kunjungan', 'tertulis', 'video')) not valid;

alter table lembaga enable row level security;
create policy baca on lembaga for select using (true);
create policy buat on lembaga for insert with check (
  current_user = 'setara_pekerja' or peran_sesi() = 'kepala_opd' and dalam_lingkup(kode_kabkota, null));
create policy ubah on lembaga for update using (true) with check (
  current_user = 'setara_pekerja' or peran_sesi() = 'kepala_opd' and dalam_lingkup(kode_kabkota, null));
alter table pendamping enable row level security;
create policy baca on pendamping for select using (true);
create policy buat on pendamping for insert with check (
  current_user = 'setara_pekerja' or peran_sesi() = 'kepala_opd' and dalam_lingkup(kode_kabkota, null));
create policy ubah on pendamping for update using (true) with check (
  current_user = 'setara_pekerja' or peran_sesi() = 'kepala_opd' and dalam_lingkup(kode_kabkota, null));
alter policy buat on pendamping_daftar with check (current_user = 'setara_pekerja' or peran_sesi() = 'kepala_opd');
-- A new invitation ends the unused ones; no code gets more time.
create policy akhiri on pendamping_daftar for update using (peran_sesi() = 'kepala_opd') with check (kedaluwarsa <= jam());
-- A passkey that was revoked stays so.
alter policy ubah on pendamping_kunci using (dicabut is null)
  with check (dicabut is null or current_user = 'setara_pekerja' or peran_sesi() = 'kepala_opd');

grant insert on lembaga, pendamping to setara_petugas;
grant update (sampai, ditangguhkan, batas_harian, kecamatan) on lembaga to setara_petugas;
grant update (sampai, ditangguhkan) on pendamping to setara_petugas;
grant update (kedaluwarsa) on pendamping_daftar to setara_petugas;
grant update (dicabut) on pendamping_kunci to setara_petugas;
