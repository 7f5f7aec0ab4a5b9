-- Whose missing NIK or faulty entry held up aid at the last search of a regency with a large backlog. Pages check these
-- people again before they show one, and search by themselves where the row is missing or old.
create table terhalang (
  waktu timestamptz not null,
  impor uuid[] not null,  -- imported people who need only a referral, the most urgent first
  lainnya uuid[] not null,
  kode_kabkota text not null,
  primary key (kode_kabkota)
);
select sebar('terhalang', 'kode_kabkota');
alter table terhalang enable row level security;
-- It may name a protected person, so only the system reads it.
create policy sistem on terhalang using (likely(dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem'));
grant select on terhalang to setara_petugas, setara_nasional;
grant select, insert, delete, update (waktu, impor, lainnya) on terhalang to setara_pekerja;
