-- Whoever is listed without a decile is somebody's work.

-- One row for each such family. A job writes them again after people were listed, and every night; readers leave out who has
-- got a decile since.
create table menunggu_desil (
  keluarga_id uuid not null,     -- or the id of a person without a family, under which their decile is stored too
  individu_id uuid not null,     -- who stands for the family
  tenggat date not null,
  kode_kabkota text not null,
  primary key (keluarga_id, kode_kabkota)
);
select sebar('menunggu_desil', 'kode_kabkota');
create index menunggu_desil_tenggat on menunggu_desil (kode_kabkota, tenggat);
alter table menunggu_desil enable row level security;
create policy lingkup on menunggu_desil using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('sistem', 'pusdatin', 'verifikator', 'kepala_opd'));
grant select on menunggu_desil to setara_petugas, setara_nasional;
grant select, insert, delete on menunggu_desil to setara_pekerja;

-- Without the ministry, the head of the office records the decile that it names for one family.
alter policy buat on desil with check (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('admin_kabkota', 'pusdatin', 'sistem', 'kepala_opd'));
