-- Whose derived rows a transaction has outdated. Acts only add rows, so they wait neither for each other nor for the job.
create table ringkas_basi (
  basi_id uuid not null,
  tentang uuid[],  -- people and families; null for the whole regency
  kode_kabkota text not null,
  primary key (basi_id, kode_kabkota)
);
select sebar('ringkas_basi', 'kode_kabkota');
create index ringkas_basi_kabkota on ringkas_basi (kode_kabkota);
alter table ringkas_basi enable row level security;
-- A mark may be about a protected person, so only the system reads it. A false one only makes a list slower.
create policy sistem on ringkas_basi using (likely(dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem'));
create policy tandai on ringkas_basi for insert with check (peran_sesi() <> '');
grant select, insert on ringkas_basi to setara_petugas, setara_nasional, setara_pekerja;
grant delete on ringkas_basi to setara_pekerja;
