-- Corrections of what a place is owed for one period. The newest counts, with all whose cause is 'susulan'.
create table hak_ralat (
  tempat_id uuid not null,
  keluarga_id uuid not null,
  individu_id uuid not null,
  tanda uuid not null,
  waktu timestamptz not null default jam(),
  nomor integer not null check (nomor > 0),
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  periode text not null check (periode ~ '^[0-9]{4}-[0-9]{2}$'),  -- the period's first month
  daftar text not null check (daftar ~ '^[0-9]{4}-[0-9]{2}(\.[0-9]{1,3})?$'),  -- the list that priced it
  sebab text not null check (sebab in ('terhitung', 'meninggal', 'batal', 'pulih', 'susulan')),
  terhitung uuid[] not null,   -- members whom another place had first
  meninggal uuid[] not null,   -- members who had died before
  batal uuid[] not null,       -- members whose birth or joining was taken back
  gugur uuid[] not null,       -- the top-ups that were owed for those
  nilai_enc bytea,             -- taken off the list's yearly rate; null: nothing is owed
  kode_kabkota text not null,
  primary key (tempat_id, program, periode, nomor, kode_kabkota)
);
select sebar('hak_ralat', 'kode_kabkota');
create index hak_ralat_periode on hak_ralat (kode_kabkota, program, periode);

-- The rounds whose places were compared with their period's earlier lists and orders.
create table putaran_diperiksa (
  urutan integer not null,
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  kode_kabkota text not null,
  primary key (program, urutan, kode_kabkota)
);
select sebar('putaran_diperiksa', 'kode_kabkota');

alter table hak_ralat enable row level security;
create policy baca on hak_ralat for select using (dalam_lingkup(kode_kabkota, null) and dalam_program(program));
create policy buat on hak_ralat for insert to setara_pekerja with check (peran_sesi() = 'sistem');
alter table putaran_diperiksa enable row level security;
create policy baca on putaran_diperiksa for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on putaran_diperiksa for insert to setara_pekerja with check (peran_sesi() = 'sistem');
grant select on hak_ralat to setara_petugas, setara_nasional;
grant select, insert on hak_ralat, putaran_diperiksa to setara_pekerja;
