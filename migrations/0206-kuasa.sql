-- How a recipient's aid is handed over. Of a person's rows the newest holds.
create table kuasa (
  kuasa_id uuid not null,         -- the id of the act
  individu_id uuid not null,      -- the recipient
  wakil_id uuid,                  -- who is paid in their stead
  petugas_pertama uuid not null,  -- who asked
  petugas_id uuid not null,       -- who agreed
  waktu timestamptz not null default jam(),
  hari date not null generated always as ((waktu at time zone 'Asia/Jakarta')::date) stored,
  urutan integer not null,
  versi_wakil integer,            -- lists take name and NIK from this version, so that no later change redirects the money
  cara_terima text not null check (cara_terima in ('wali', 'diambilkan', 'diantar', 'sendiri')),
  peran text not null check (peran = 'kepala_opd'),
  tugas text not null,
  kode_kabkota text not null,
  primary key (kuasa_id, kode_kabkota),
  constraint kuasa_urutan unique (individu_id, urutan, kode_kabkota),
  constraint kuasa_wakil check (wakil_id <> individu_id
    and num_nonnulls(wakil_id, versi_wakil) = case when cara_terima in ('wali', 'diambilkan') then 2 else 0 end),
  constraint kuasa_dua_orang check (petugas_pertama <> petugas_id),
  constraint kuasa_individu foreign key (individu_id, kode_kabkota) references individu (individu_id, kode_kabkota),
  constraint kuasa_wakil_individu foreign key (wakil_id, kode_kabkota) references individu (individu_id, kode_kabkota),
  constraint kuasa_bertugas foreign key (petugas_id, peran, tugas, hari, kode_kabkota)
    references penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota),
  constraint kuasa_diusulkan foreign key (kuasa_id, petugas_pertama, individu_id, kode_kabkota)
    references usul_tindakan (usul_id, petugas_id, tentang_id, kode_kabkota)
);
select sebar('kuasa', 'kode_kabkota');
create index kuasa_wakil_id on kuasa (kode_kabkota, wakil_id);
alter table kuasa enable row level security;
create policy baca on kuasa for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on kuasa for insert with check (
  dalam_lingkup(kode_kabkota, null) and petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu));
grant select on kuasa to setara_petugas, setara_nasional, setara_pekerja;
grant insert on kuasa to setara_petugas;
select pasang_segel('kuasa');

-- A download found that a place's payee is dead, or a child without a guardian.
create table penahanan (
  tempat_id uuid not null,
  individu_id uuid not null,  -- the payee
  waktu timestamptz not null default jam(),
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  periode text not null check (periode ~ '^[0-9]{4}-[0-9]{2}$'),
  sebab text not null check (sebab in ('meninggal', 'anak')),
  -- the month became an arrear; an earlier download had carried it; the child was paid before the ledger, and still is
  hasil text not null check (hasil in ('ditahan', 'sudah_keluar', 'tetap')),
  kode_kabkota text not null,
  primary key (individu_id, tempat_id, program, periode, hasil, kode_kabkota)
);
select sebar('penahanan', 'kode_kabkota');
create index penahanan_periode on penahanan (kode_kabkota, periode);
alter table penahanan enable row level security;
create policy baca on penahanan for select using (dalam_lingkup(kode_kabkota, null) and dalam_program(program));
create policy buat on penahanan for insert to setara_pekerja with check (peran_sesi() = 'sistem');
grant select on penahanan to setara_petugas, setara_nasional, setara_pekerja;
grant insert on penahanan to setara_pekerja;
select pasang_segel('penahanan');
