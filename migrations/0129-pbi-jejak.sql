-- Each change of a place in health insurance and each step of such a case, signed by its writer (src/platform/audit/ledger.ts).
-- Places and cases are changed in place, so the log guards these rows, and they must add up to what is stored.
create table pbi_jejak (
  jejak_id uuid not null,
  perkara_id uuid,                       -- null: a place
  individu_id uuid,
  dari text check (dari ~ '^[a-z_ ]+$'), -- the state that ends: 'tempat', or a case's branch and status
  ke text check (ke ~ '^[a-z_ ]+$'),     -- the state that begins
  kode_kabkota text not null,
  primary key (jejak_id, kode_kabkota)
);
select sebar('pbi_jejak', 'kode_kabkota');
create index pbi_jejak_orang on pbi_jejak (kode_kabkota, individu_id);
alter table pbi_jejak enable row level security;
create policy baca on pbi_jejak for select to setara_pekerja using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
create policy buat on pbi_jejak for insert with check (dalam_lingkup(kode_kabkota, null));
grant insert on pbi_jejak to setara_petugas, setara_nasional;
grant select, insert on pbi_jejak to setara_pekerja;
