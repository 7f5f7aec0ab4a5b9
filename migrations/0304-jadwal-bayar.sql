-- When and where a round is paid out, as an office has announced it. One that was changed or taken back stays, for its notices.
create table jadwal_bayar (
  jadwal_id uuid not null,
  tanggal date not null,
  berlaku boolean not null default true,
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  periode text not null check (periode ~ '^[0-9]{4}-[0-9]{2}$'),  -- the period's first month
  kode_wilayah text not null check (kode_wilayah ~ '^[0-9]{4}([0-9]{2}([0-9]{4})?)?$'),
  tempat text not null,
  kode_kabkota text not null check (kode_kabkota = left(kode_wilayah, 4)),
  primary key (jadwal_id, kode_kabkota)
);
select sebar('jadwal_bayar', 'kode_kabkota');
create unique index jadwal_bayar_satu on jadwal_bayar (kode_kabkota, program, periode, kode_wilayah) where berlaku;
create index jadwal_bayar_tanggal on jadwal_bayar (kode_kabkota, tanggal);

alter table jadwal_bayar enable row level security;
create policy baca on jadwal_bayar for select using (dalam_lingkup(kode_kabkota, null) and dalam_program(program));
create policy buat on jadwal_bayar for insert with check (
  dalam_lingkup(kode_kabkota, kode_wilayah) and peran_sesi() in ('kepala_opd', 'verifikator', 'operator_desa'));
create policy tarik on jadwal_bayar for update
  using (dalam_lingkup(kode_kabkota, kode_wilayah) and peran_sesi() in ('kepala_opd', 'verifikator', 'operator_desa'))
  with check (not berlaku);
grant select on jadwal_bayar to setara_petugas, setara_nasional, setara_pekerja;
grant insert, update (berlaku) on jadwal_bayar to setara_petugas;

-- The announcement that a notice tells, or takes back.
alter table kabar add column jadwal_id uuid;
