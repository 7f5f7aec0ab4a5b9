-- The planner and the board (src/measures/rencana), and the role of the Ministry of Home Affairs.

-- kemendagri works for the whole nation as setara_petugas, to whom the nation is no scope: it reads no region's rows.
-- An appointment to a region would open them, and only Pusdatin or an operator can appoint for the nation.
-- squawk-ignore ban-drop-constraint
alter table penugasan drop constraint penugasan_nasional;
alter table penugasan add constraint penugasan_nasional check (
  kode_wilayah <> '' or peran in ('pemilik_program', 'pusdatin', 'menteri', 'kemendagri')) not valid;
alter table penugasan add constraint penugasan_kemendagri check (peran <> 'kemendagri' or kode_wilayah = '') not valid;
create policy kemendagri_buat on audit for insert to setara_petugas with check (
  peran_sesi() = 'kemendagri' and subject_id is null and perkara_id is null
  and petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu));

-- What a regency has changed in the planner. The newest row counts.
create table rencana (
  rencana_id uuid not null,
  n bigint generated always as identity,
  isi jsonb not null,                    -- only the inputs that differ from the register's counts and our assumptions
  petugas_id uuid not null,
  peran text not null check (peran in ('kepala_opd', 'admin_kabkota')),
  tugas text not null,
  waktu timestamptz not null default jam(),
  hari date not null generated always as ((waktu at time zone 'Asia/Jakarta')::date) stored,
  kode_kabkota text not null,
  primary key (rencana_id, kode_kabkota),
  constraint rencana_bertugas foreign key (petugas_id, peran, tugas, hari, kode_kabkota)
    references penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
);
select sebar('rencana', 'kode_kabkota');
alter table rencana enable row level security;
create policy baca on rencana for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on rencana for insert with check (
  dalam_lingkup(kode_kabkota, null) and petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu));

-- A policy that Kemendagri or a province asks its regencies to carry out. It is known by the number of its letter.
create table kebijakan (
  kebijakan_id uuid primary key,
  nomor text not null check (nomor ~ '\S'),
  judul text not null check (judul ~ '\S'),
  uraian text not null check (uraian ~ '\S'),
  tenggat date not null,
  penugasan_id uuid not null,
  petugas_id uuid not null,
  peran text not null check (peran in ('kemendagri', 'provinsi')),
  kode_wilayah text not null,            -- the region of who announced it; '' is the whole nation
  waktu timestamptz not null default jam(),
  constraint kebijakan_satu unique (nomor, kode_wilayah)
);
select sebar('kebijakan');
alter table kebijakan add constraint kebijakan_oleh foreign key (penugasan_id, petugas_id, peran, kode_wilayah)
  references penugasan (penugasan_id, petugas_id, peran, kode_wilayah);
alter table kebijakan enable row level security;
create policy baca on kebijakan for select using (true);
create policy buat on kebijakan for insert with check (
  petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu));

-- What a regency tells the board, itself or by a file. For each `hal` and `kunci` the newest row counts.
create table laporan (
  laporan_id uuid not null,
  n bigint generated always as identity,
  hal text not null check (hal in ('hambatan', 'sarana', 'kebijakan', 'berkas')),
  kunci text not null,                   -- the year of `sarana`, the number of a `kebijakan`; otherwise ''
  isi jsonb not null,
  per timestamptz not null,              -- when the regency said it
  dari_berkas boolean not null,
  petugas_id uuid not null,
  peran text not null,
  tugas text not null,
  waktu timestamptz not null default jam(),
  hari date not null generated always as ((waktu at time zone 'Asia/Jakarta')::date) stored,
  kode_kabkota text not null,
  primary key (laporan_id, kode_kabkota),
  -- the board never speaks in a regency's name
  constraint laporan_oleh check (case when dari_berkas then peran in ('kemendagri', 'provinsi')
    else peran in ('kepala_opd', 'admin_kabkota') and hal <> 'berkas' end),
  constraint laporan_bertugas foreign key (petugas_id, peran, tugas, hari, kode_kabkota)
    references penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
);
select sebar('laporan', 'kode_kabkota');
alter table laporan enable row level security;
create policy baca on laporan for select using (dalam_lingkup(kode_kabkota, null) or peran_sesi() = 'kemendagri');
create policy buat on laporan for insert with check ((dalam_lingkup(kode_kabkota, null) or peran_sesi() = 'kemendagri')
  and petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu));

grant select on rencana, kebijakan, laporan to setara_petugas, setara_nasional, setara_pekerja;
grant insert on rencana, kebijakan, laporan to setara_petugas;
