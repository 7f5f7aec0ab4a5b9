-- Why a list pays a place less than the list before, or more than its rule gives. Other places have no row.
create table nilai_sebab (
  keluarga_id uuid not null,
  individu_id uuid not null,
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  periode text not null check (periode ~ '^[0-9]{4}-[0-9]{2}(\.[0-9]{1,3})?$'),
  turun text check (turun in ('waktu', 'data', 'surat')),
  ditahan text check (ditahan in ('data_kurang', 'tenggang', 'tanpa_komponen', 'terendah')),
  sejak text not null check (sejak ~ '^[0-9]{4}-[0-9]{2}$'),  -- the month whose ages and rule gave the earlier amount
  tersegel_id uuid,  -- as in ramalan
  kode_kabkota text not null,
  primary key (keluarga_id, individu_id, program, periode, kode_kabkota),
  constraint nilai_sebab_ada check (turun is not null or ditahan is not null)
);
select sebar('nilai_sebab', 'kode_kabkota');
create index nilai_sebab_daftar on nilai_sebab (kode_kabkota, program, periode);

-- A held amount stays held on its way to another regency: `ditahan` and `sejak` of its row above.
alter table pindah_program add column ditahan text;
alter table pindah_program add column ditahan_sejak text;

-- An announced fall. The row is removed when the fall has happened, or no longer threatens.
create table ramalan (
  keluarga_id uuid not null,
  individu_id uuid not null,
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  mulai text not null check (mulai ~ '^[0-9]{4}-[0-9]{2}$'),  -- the first month in which it may take effect
  periode text not null check (periode ~ '^[0-9]{4}-[0-9]{2}(\.[0-9]{1,3})?$'),  -- the list that it was last checked against
  sebab text not null check (sebab in ('waktu', 'aturan', 'berakhir')),
  nilai_enc bytea not null,  -- how far the amount may fall; as in penetapan_nilai, sealed for `mulai`
  ditanya uuid[] not null,   -- the members whose school or date of birth is missing
  tersegel_id uuid,          -- only sealed members explain it: this one was told, and the household is not
  waktu timestamptz not null default jam(),  -- when it was last checked
  kode_kabkota text not null,
  primary key (keluarga_id, individu_id, program, mulai, kode_kabkota)
);
select sebar('ramalan', 'kode_kabkota');
create index ramalan_daftar on ramalan (kode_kabkota, program);
create index ramalan_ditanya on ramalan (kode_kabkota, mulai) where ditanya <> '{}';

alter table nilai_sebab enable row level security;
create policy baca on nilai_sebab for select using (dalam_lingkup(kode_kabkota, null) and dalam_program(program));
create policy buat on nilai_sebab for insert with check (
  kode_kabkota = current_setting('app.tetap', true) and peran_sesi() = 'menteri');
create policy buat_daerah on nilai_sebab for insert to setara_pekerja with check (
  peran_sesi() = 'sistem' and kode_kabkota || ' ' || periode || ' ' || program = current_setting('app.daerah', true));
alter table ramalan enable row level security;
create policy baca on ramalan for select using (dalam_lingkup(kode_kabkota, null) and dalam_program(program));
create policy buat on ramalan for insert to setara_pekerja with check (peran_sesi() = 'sistem');
create policy hapus on ramalan for delete to setara_pekerja using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
grant select on nilai_sebab, ramalan to setara_petugas, setara_nasional, setara_pekerja;
grant insert on nilai_sebab to setara_nasional, setara_pekerja;
grant insert, delete on ramalan to setara_pekerja;
