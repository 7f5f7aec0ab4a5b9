-- A party that is not on this installation acts on paper, and two officers record what it did.
-- The changed checks allow more than the old ones, and the new column is empty in every stored step.
-- squawk-ignore-file ban-drop-constraint, constraint-missing-not-valid, disallowed-unique-constraint

-- The parties that are not on this installation. Only the owner changes the list. Empty: all of them are on it.
create table pihak_luar (
  pihak text primary key
    check (pihak in ('kementerian', 'dukcapil', 'perguruan_tinggi', 'bpjs', 'camat', 'bupati'))
);
select sebar('pihak_luar');
grant select on pihak_luar to setara_petugas, setara_nasional, setara_pekerja, setara_publik;

alter table usul_tindakan add constraint usul_pengusul unique (usul_id, petugas_id, peran, kode_kabkota);

-- What such a party did, by its document. A verifikator prepares the record (usul_tindakan), a head confirms it.
create table pencatatan (
  pencatatan_id uuid not null,           -- the id of what the verifikator prepared
  pihak text not null,
  pihak_luar text,                       -- the same, for as long as the party is not on the installation
  nomor text not null check (nomor ~ '\S'),
  tanggal date not null,                 -- of the document
  berkas text,                           -- its scan in the file store; null: read from the party's screen
  petugas_kedua_id uuid not null,        -- who prepared it
  peran_kedua text not null check (peran_kedua = 'verifikator'),
  petugas_id uuid not null,              -- who confirmed it
  peran text not null check (peran = 'kepala_opd'),
  tugas text not null,
  waktu timestamptz not null default jam(),
  hari date not null generated always as ((waktu at time zone 'Asia/Jakarta')::date) stored,
  kode_kabkota text not null,
  primary key (pencatatan_id, kode_kabkota),
  unique (pencatatan_id, pihak, kode_kabkota),
  constraint pencatatan_dua_orang check (petugas_kedua_id <> petugas_id),
  constraint pencatatan_disiapkan foreign key (pencatatan_id, petugas_kedua_id, peran_kedua, kode_kabkota)
    references usul_tindakan (usul_id, petugas_id, peran, kode_kabkota),
  constraint pencatatan_bertugas foreign key (petugas_id, peran, tugas, hari, kode_kabkota)
    references penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
);
select sebar('pencatatan', 'kode_kabkota');
alter table pencatatan add constraint pencatatan_luar foreign key (pihak_luar)
  references pihak_luar (pihak) on delete set null;
alter table pencatatan enable row level security;
create policy baca on pencatatan for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on pencatatan for insert with check (
  dalam_lingkup(kode_kabkota, null) and petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu)
  and pihak_luar = pihak);
grant select on pencatatan to setara_petugas, setara_nasional, setara_pekerja;
grant insert on pencatatan to setara_petugas;

-- 'tanpa_<pihak>': the step exists only while that party is not on the installation.
alter table alur drop constraint alur_syarat_check;
alter table alur add constraint alur_syarat_check check (
  syarat in ('', 'sekali', 'kembali', 'desa_lain') or starts_with(syarat, 'tanpa_'));

-- A recorded step has the role 'luar' and its party as its class. It names no officer, so it takes no class in pelaku.
alter table peristiwa add column pencatatan_id uuid;
alter table peristiwa add column pihak_luar text; -- as in pencatatan
alter table peristiwa add constraint peristiwa_pencatatan foreign key (pencatatan_id, kelas, kode_kabkota)
  references pencatatan (pencatatan_id, pihak, kode_kabkota) not valid;
alter table peristiwa add constraint peristiwa_luar foreign key (pihak_luar)
  references pihak_luar (pihak) on delete set null not valid;
alter table peristiwa add constraint peristiwa_tercatat check (
  (peran = 'luar') = (pencatatan_id is not null) and (peran <> 'luar' or petugas_id is null)) not valid;
alter table peristiwa drop constraint peristiwa_orang;
alter table peristiwa add constraint peristiwa_orang check (
  (petugas_id is null) = (tugas is null)
  and (petugas_id is not null or peran in ('pembuat', 'subjek', 'sistem', 'luar'))) not valid;
-- The head writes a recorded step when confirming it, or a job does afterwards.
alter policy buat on peristiwa with check (
  dalam_lingkup(kode_kabkota, desa_tampak(jenis, kode_desa)) and perkara_tampak(akar_id)
  and (petugas_id is not distinct from petugas_sesi() and peran = peran_sesi()
    or peran = 'luar' and (peran_sesi() = 'kepala_opd' or peran_sesi() = 'sistem' and current_user = 'setara_pekerja'))
  and baru_saja(waktu) and (peran <> 'sistem' or current_user = 'setara_pekerja')
  and (not starts_with(syarat, 'tanpa_') or syarat = 'tanpa_' || pihak_luar));
