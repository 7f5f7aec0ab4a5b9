-- Each change of family as it was recorded. anggota_keluarga cannot tell: a change that is dated back replaces its row.
create table anggota_pindah (
  individu_id uuid not null,
  urutan integer not null check (urutan >= 1),
  asal_id uuid not null,      -- the family left; the individu_id when there was none
  tujuan_id uuid not null,    -- the family entered
  pendiri boolean not null,   -- that family was made for this person
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (individu_id, urutan, kode_kabkota)
);
select sebar('anggota_pindah', 'kode_kabkota');
create index anggota_pindah_asal on anggota_pindah (asal_id);
alter table anggota_pindah enable row level security;
create policy baca on anggota_pindah for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on anggota_pindah for insert with check (dalam_lingkup(kode_kabkota, null) and baru_saja(waktu));
grant select, insert on anggota_pindah to setara_petugas, setara_nasional, setara_pekerja;
select pasang_segel('anggota_pindah');

-- An exclusion from a programme that came along from another regency, where its case stays. Removed when that is restored.
create table kelayakan_pindah (
  individu_id uuid not null,
  asal_id uuid not null,             -- the case
  tujuan_id uuid not null,           -- the family in which the person arrived
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  alasan text not null,
  periode text not null check (periode ~ '^[0-9]{4}-[0-9]{2}$'),  -- of the regent's letter
  created_at timestamptz not null,   -- of the case
  kode_kabkota text not null,
  primary key (individu_id, asal_id, kode_kabkota)
);
select sebar('kelayakan_pindah', 'kode_kabkota');
alter table kelayakan_pindah enable row level security;
create policy baca on kelayakan_pindah for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on kelayakan_pindah for insert to setara_pekerja with check (peran_sesi() = 'sistem');
create policy hapus on kelayakan_pindah for delete to setara_pekerja using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
grant select on kelayakan_pindah to setara_petugas, setara_nasional, setara_pekerja;
grant insert, delete on kelayakan_pindah to setara_pekerja;
select pasang_segel('kelayakan_pindah');

-- What in the rule speaks against a place that is kept; null: nothing does.
alter table penetapan_butir add column keraguan text[];
alter table fakta_butir add column keraguan text[];
-- Of a row `kehendak`: the doubts that a review has settled.
alter table fakta_program add column keraguan text[];
