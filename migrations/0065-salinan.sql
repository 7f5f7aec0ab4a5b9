-- An auditor asks for a copy of what a list was computed from, and names the key that it is encrypted to.
create table salinan (
  salinan_id uuid not null,
  periode text not null,
  program text,                          -- of a regency's own list; null: the ministry's month
  kunci_auditor text not null check (kunci_auditor ~ '^age1[a-z0-9]{58}$'),
  auditor_id uuid not null,
  peran text not null check (peran = 'auditor'),
  tugas text not null check (length(tugas) <= 4), -- the copy is of a whole regency
  waktu timestamptz not null default jam(),
  hari date not null generated always as ((waktu at time zone 'Asia/Jakarta')::date) stored,
  kode_kabkota text not null,
  primary key (salinan_id, kode_kabkota),
  unique (salinan_id, auditor_id, kode_kabkota),
  constraint salinan_bertugas foreign key (auditor_id, peran, tugas, hari, kode_kabkota)
    references penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
);
select sebar('salinan', 'kode_kabkota');
alter table salinan enable row level security;
create policy baca on salinan for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on salinan for insert with check (
  dalam_lingkup(kode_kabkota, null) and auditor_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu));

-- Two officers have released it. The file is made when it is downloaded, and is stored nowhere.
create table salinan_izin (
  salinan_id uuid not null,
  auditor_id uuid not null,
  usul_id uuid not null,
  dasar text not null,
  petugas_pertama uuid not null,
  petugas_id uuid not null,
  peran text not null check (peran = 'kepala_opd'),
  tugas text not null,
  waktu timestamptz not null default jam(),
  hari date not null generated always as ((waktu at time zone 'Asia/Jakarta')::date) stored,
  kode_kabkota text not null,
  primary key (salinan_id, kode_kabkota),
  constraint salinan_tiga_orang check (petugas_pertama <> petugas_id and auditor_id not in (petugas_pertama, petugas_id)),
  constraint salinan_diminta foreign key (salinan_id, auditor_id, kode_kabkota)
    references salinan (salinan_id, auditor_id, kode_kabkota),
  constraint salinan_diusulkan foreign key (usul_id, petugas_pertama, salinan_id, kode_kabkota)
    references usul_tindakan (usul_id, petugas_id, tentang_id, kode_kabkota),
  constraint salinan_izin_bertugas foreign key (petugas_id, peran, tugas, hari, kode_kabkota)
    references penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
);
select sebar('salinan_izin', 'kode_kabkota');
alter table salinan_izin enable row level security;
create policy baca on salinan_izin for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on salinan_izin for insert with check (
  dalam_lingkup(kode_kabkota, null) and petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu)
  and coalesce(current_setting('app.belum_diakui', true), '') = '');
grant select, insert on salinan, salinan_izin to setara_petugas;

-- These three see whether the facts of a list are kept. Only the system reads the facts themselves.
create policy tersimpan on penetapan_fakta for select to setara_petugas using (
  urutan = 0 and dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('auditor', 'verifikator', 'kepala_opd'));
grant select (periode, urutan, kode_kabkota) on penetapan_fakta to setara_petugas;
