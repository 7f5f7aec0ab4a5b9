-- A regency's or village's own programme of one year, made by form.
create table anggaran (
  anggaran_id uuid not null,
  program text not null check (program ~ '^D[0-9]{4}([0-9]{6})?_[0-9]{4}_[0-9]{1,3}$'),
  nama text not null,
  kode_desa text check (kode_desa ~ '^[0-9]{10}$'),  -- its owner; null: the regency
  unit text not null check (unit in ('individu', 'keluarga')),
  nilai integer not null check (nilai > 0),  -- rupiah for one recipient and round
  pagu bigint not null check (pagu > 0),     -- the budget
  mulai text not null check (mulai ~ '^[0-9]{4}-(0[1-9]|1[0-2])$'),  -- the first month of the first round
  bulan_tahap smallint not null check (bulan_tahap between 1 and 12),  -- months in a round
  jumlah_tahap smallint not null check (jumlah_tahap between 1 and 12),
  kode_kabkota text not null,
  primary key (anggaran_id, kode_kabkota),
  constraint anggaran_kode unique (program, kode_kabkota)
);
select sebar('anggaran', 'kode_kabkota');
alter table anggaran enable row level security;
create policy baca on anggaran for select using (dalam_lingkup(kode_kabkota, kode_desa));
create policy buat on anggaran for insert with check (dalam_lingkup(kode_kabkota, kode_desa));
grant select on anggaran to setara_petugas, setara_nasional, setara_pekerja;
grant insert on anggaran to setara_petugas;

-- A round of such a programme that has been opened. Its lines are in `hak`.
create table anggaran_tahap (
  program text not null,
  periode text not null check (periode ~ '^[0-9]{4}-(0[1-9]|1[0-2])$'),  -- its first month
  jatuh_tempo date not null,
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (program, periode, kode_kabkota)
);
select sebar('anggaran_tahap', 'kode_kabkota');
alter table anggaran_tahap enable row level security;
create policy baca on anggaran_tahap for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on anggaran_tahap for insert with check (dalam_lingkup(kode_kabkota, null) and baru_saja(waktu));
grant select on anggaran_tahap to setara_petugas, setara_nasional, setara_pekerja;
grant insert on anggaran_tahap to setara_petugas;
