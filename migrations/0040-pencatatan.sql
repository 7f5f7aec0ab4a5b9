-- A record of an outside party's step on one case, and what the head does where the ministry is not on the installation.
-- The changed keys and checks hold for every stored row, and usul_tindakan is small.
-- squawk-ignore-file ban-drop-constraint, constraint-missing-not-valid, disallowed-unique-constraint, adding-field-with-default, require-concurrent-index-creation, adding-foreign-key-constraint

-- What a verifikator prepared for one case. It may tell about a person, so it is encrypted with the key of the case's texts.
alter table usul_tindakan add column perkara_id uuid;
alter table usul_tindakan add column urutan integer; -- the last step of the case when it was prepared
alter table usul_tindakan add column isi_enc bytea;
alter table usul_tindakan add constraint usul_perkara_utuh check (
  num_nonnulls(perkara_id, urutan, isi_enc) in (0, 3) and (perkara_id is null or isi = '{}' and peran = 'verifikator'));
create unique index usul_perkara_satu on usul_tindakan (perkara_id, urutan, kode_kabkota)
  where perkara_id is not null and diambil_pada is null;
create index usul_perkara on usul_tindakan (perkara_id) where perkara_id is not null;
-- Only the two officers' roles learn that a case has such a record.
alter policy baca on usul_tindakan using (
  (dalam_lingkup(kode_kabkota, null) or kode_kabkota = '0000')
  and (perkara_id is null or peran_sesi() in ('verifikator', 'kepala_opd', 'sistem')));

-- The step that a record is for: '<case>/<its number>', or '' when it is not about one case. Null once it is refused, so
-- that no record can refer to it. The keys hand it on to the step, which must be that very one.
alter table usul_tindakan add column untuk text generated always as (
  case when sebab_penolakan is null then coalesce(perkara_id::text || '/' || (urutan + 1)::text, '') end) stored;
alter table usul_tindakan add constraint usul_untuk unique (usul_id, untuk, kode_kabkota);
alter table pencatatan add column untuk text not null default '';
alter table pencatatan add constraint pencatatan_untuk foreign key (pencatatan_id, untuk, kode_kabkota)
  references usul_tindakan (usul_id, untuk, kode_kabkota);
alter table pencatatan add constraint pencatatan_langkah unique (pencatatan_id, pihak, untuk, kode_kabkota);
alter table peristiwa add column untuk text not null default '';
alter table peristiwa drop constraint peristiwa_pencatatan;
alter table peristiwa add constraint peristiwa_pencatatan foreign key (pencatatan_id, kelas, untuk, kode_kabkota)
  references pencatatan (pencatatan_id, pihak, untuk, kode_kabkota) not valid;
alter table peristiwa add constraint peristiwa_disiapkan check (
  untuk = '' or not starts_with(untuk, perkara_id::text) or untuk = perkara_id::text || '/' || urutan::text) not valid;

-- Below, `pihak_luar` is as in pencatatan: a head writes the party's name there, which its key allows only while it is absent.
-- Citus locks the list with the tables that point to it, and asks for the right to write there. No policy lets a row in.
alter table pihak_luar enable row level security;
create policy baca on pihak_luar for select using (true);
grant insert on pihak_luar to setara_petugas, setara_nasional, setara_pekerja;

-- Without the ministry the head opens the list of an event, on the regent's emergency decree.
alter table kejadian add column pihak_luar text;
alter table kejadian add constraint kejadian_luar foreign key (pihak_luar) references pihak_luar (pihak) on delete set null;
create policy buat_dinas on kejadian for insert with check (
  peran_sesi() = 'kepala_opd' and dalam_lingkup(kode_kabkota, null) and pihak_luar = 'kementerian');
create policy ubah_dinas on kejadian for update using (peran_sesi() = 'kepala_opd' and dalam_lingkup(kode_kabkota, null))
  with check (peran_sesi() = 'kepala_opd' and pihak_luar = 'kementerian');
grant insert, update (dasar, berlaku_sampai, terbuka, pihak_luar) on kejadian to setara_petugas;
grant update (pihak_luar) on kejadian to setara_nasional;

-- The camat's leave for a meeting without the quorum, recorded from their note.
alter table musyawarah_izin add column pencatatan_id uuid;
alter table musyawarah_izin add column pihak text not null default 'camat';
alter table musyawarah_izin add constraint musyawarah_izin_pihak_check check (pihak = 'camat');
alter table musyawarah_izin add constraint musyawarah_izin_pencatatan foreign key (pencatatan_id, pihak, kode_kabkota)
  references pencatatan (pencatatan_id, pihak, kode_kabkota);
alter table musyawarah_izin drop constraint musyawarah_izin_peran_check;
alter table musyawarah_izin add constraint musyawarah_izin_peran_check check (
  peran = 'camat' or peran = 'kepala_opd' and pencatatan_id is not null);

-- What two officers of the ministry decide, a head and a verifikator decide for their own regency.
alter table daftar_kebijakan add column pihak_luar text;
alter table daftar_kebijakan add constraint kebijakan_luar foreign key (pihak_luar)
  references pihak_luar (pihak) on delete set null;
alter table daftar_kebijakan drop constraint daftar_kebijakan_peran_check;
alter table daftar_kebijakan drop constraint daftar_kebijakan_peran_kedua_check;
alter table daftar_kebijakan add constraint kebijakan_peran check (
  peran = 'menteri' and peran_kedua = 'pusdatin' or peran = 'kepala_opd' and peran_kedua = 'verifikator');
alter policy buat on daftar_kebijakan with check (
  dalam_lingkup(kode_kabkota, null) and petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu)
  and (current_user = 'setara_nasional' and peran = 'menteri' or peran = 'kepala_opd' and pihak_luar = 'kementerian'));
grant insert on daftar_kebijakan to setara_petugas;

alter table mitra add column daerah text; -- the regency that admitted it; null: the ministry
alter table mitra add constraint mitra_daerah_check check (daerah ~ '^[0-9]{4}$');
alter table mitra add column pihak_luar text;
alter table mitra add constraint mitra_luar foreign key (pihak_luar) references pihak_luar (pihak) on delete set null;
alter table mitra add constraint mitra_daerah unique (mitra_id, daerah);
alter table mitra_izin add column daerah text;
alter table mitra_izin add column pihak_luar text;
alter table mitra_izin add constraint mitra_izin_luar foreign key (pihak_luar) references pihak_luar (pihak) on delete set null;
alter table mitra_izin add constraint mitra_izin_daerah foreign key (mitra_id, daerah) references mitra (mitra_id, daerah);
alter table mitra_izin drop constraint mitra_izin_peran_check;
alter table mitra_izin drop constraint mitra_izin_peran_kedua_check;
alter table mitra_izin add constraint mitra_izin_peran check (case when daerah is null
  then peran = 'pusdatin' and peran_kedua = 'pusdatin'
  else peran = 'kepala_opd' and peran_kedua = 'verifikator' and tugas = daerah and tugas_kedua = daerah end);
alter table mitra_izin add constraint mitra_izin_wilayah check (
  array_to_string(wilayah, ',', '') ~ ('^' || daerah || '[0-9]*(,' || daerah || '[0-9]*)*$'));
alter table mitra_kunci add column daerah text;
alter table mitra_kunci add column pihak_luar text;
alter table mitra_kunci add constraint mitra_kunci_luar foreign key (pihak_luar) references pihak_luar (pihak) on delete set null;
alter table mitra_kunci add constraint mitra_kunci_daerah foreign key (mitra_id, daerah) references mitra (mitra_id, daerah);
alter table mitra_kunci drop constraint mitra_kunci_peran_check;
alter table mitra_kunci drop constraint mitra_kunci_peran_kedua_check;
alter table mitra_kunci add constraint mitra_kunci_peran check (case when daerah is null
  then peran = 'pusdatin' and peran_kedua = 'pusdatin'
  else peran = 'kepala_opd' and peran_kedua = 'verifikator' and tugas = daerah and tugas_kedua = daerah end);
-- Citizens' sessions have the officers' database role too.
alter policy baca on mitra using (current_user <> 'setara_petugas' or peran_sesi() in ('verifikator', 'kepala_opd'));
alter policy baca on mitra_izin using (current_user <> 'setara_petugas' or peran_sesi() in ('verifikator', 'kepala_opd'));
alter policy baca on mitra_kunci using (current_user <> 'setara_petugas' or peran_sesi() = 'kepala_opd');
alter policy buat on mitra with check (current_user = 'setara_nasional' and peran_sesi() = 'pusdatin'
  or peran_sesi() = 'kepala_opd' and dalam_lingkup(daerah, null) and pihak_luar = 'kementerian');
alter policy buat on mitra_izin with check (petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu)
  and (current_user = 'setara_nasional' or peran = 'kepala_opd' and pihak_luar = 'kementerian'));
alter policy buat on mitra_kunci with check (petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(created_at)
  and (current_user = 'setara_nasional' or peran = 'kepala_opd' and pihak_luar = 'kementerian'));
-- A head also stops a partner that the ministry has left behind: nobody else could.
alter policy hentikan on mitra using (current_user = 'setara_nasional' and peran_sesi() = 'pusdatin'
    or peran_sesi() = 'kepala_opd' and (daerah is null or dalam_lingkup(daerah, null)))
  with check (baru_saja(dihentikan) and (current_user = 'setara_nasional' or pihak_luar = 'kementerian'));
alter policy akhiri on mitra_kunci using ((kedaluwarsa is null or kedaluwarsa > jam())
    and (current_user = 'setara_nasional' and peran_sesi() = 'pusdatin'
      or peran_sesi() = 'kepala_opd' and (daerah is null or dalam_lingkup(daerah, null))))
  with check (kedaluwarsa <= jam() + interval '8 days' and (current_user = 'setara_nasional' or pihak_luar = 'kementerian'));
grant select, insert on mitra, mitra_izin, mitra_kunci to setara_petugas;
grant update (dihentikan, pihak_luar) on mitra to setara_petugas, setara_nasional;
grant update (kedaluwarsa, pihak_luar) on mitra_kunci to setara_petugas, setara_nasional;

-- A further administrator: by a head, proposed by a third human.
alter table penugasan add column saksi_petugas_id uuid;
alter table penugasan add column pihak_luar text;
alter table penugasan add constraint penugasan_saksi foreign key (saksi_petugas_id) references petugas;
alter table penugasan add constraint penugasan_luar foreign key (pihak_luar) references pihak_luar (pihak) on delete set null;
alter table penugasan drop constraint penugasan_sah;
alter table penugasan add constraint penugasan_sah check (
  num_nulls(oleh_penugasan_id, oleh_petugas_id, oleh_peran, oleh_wilayah) in (0, 4)
  and oleh_petugas_id <> petugas_id and starts_with(kode_wilayah, oleh_wilayah)
  and (oleh_peran = 'pusdatin'
    or (oleh_peran = 'admin_kabkota' and peran not in ('admin_kabkota', 'pemilik_program', 'pusdatin', 'menteri'))
    or (oleh_peran = 'kepala_opd' and peran = 'admin_kabkota'
      and saksi_petugas_id is not null and saksi_petugas_id not in (petugas_id, oleh_petugas_id))));
alter policy buat on penugasan with check (current_user = 'setara_pekerja'
  or oleh_petugas_id = petugas_sesi() and oleh_peran = peran_sesi()
    and (oleh_peran <> 'kepala_opd' or pihak_luar = 'kementerian'));

-- A move to or from a regency that is not on this installation has one row: two officers record it from the moving letter.
alter table pindah add column petugas_kedua_id uuid;
alter table pindah add column peran_kedua text;
alter table pindah add constraint pindah_peran_kedua_check check (peran_kedua = 'verifikator');
alter table pindah add column pihak_luar text;
alter table pindah add column lembar_enc bytea; -- what the sheet to take along says, under the key of the person
alter table pindah add constraint pindah_luar foreign key (pihak_luar) references pihak_luar (pihak) on delete set null;
alter table pindah add constraint pindah_disiapkan foreign key (pindah_id, petugas_kedua_id, peran_kedua, kode_kabkota)
  references usul_tindakan (usul_id, petugas_id, peran, kode_kabkota);
alter table pindah drop constraint pindah_peran_check;
alter table pindah add constraint pindah_peran_check check (
  num_nonnulls(petugas_kedua_id, peran_kedua) = 0 and peran = 'verifikator'
  or num_nonnulls(petugas_kedua_id, peran_kedua) = 2 and peran = 'kepala_opd' and petugas_kedua_id <> petugas_id);
alter policy buat on pindah with check (
  dalam_lingkup(kode_kabkota, null) and petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu)
  and selesai_pada is null and (peran <> 'kepala_opd' or pihak_luar = 'kementerian'));
