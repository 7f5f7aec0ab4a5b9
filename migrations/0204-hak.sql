-- A round: one programme's list of one month in one regency, as a frozen cut through the ledger.
create table putaran (
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  urutan integer not null check (urutan >= 1),  -- counted under the regency's lock: a timestamp is no safe cut-off
  periode text not null check (periode ~ '^[0-9]{4}-[0-9]{2}(\.[0-9]{1,3})?$'),
  tercatat boolean not null,                    -- the ministry decides elsewhere, and this is what was recorded
  sidik uuid not null,                          -- digest of the entries that this round added
  tanda uuid not null,                          -- keyed signature of this row
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (program, urutan, kode_kabkota)
);
select sebar('putaran', 'kode_kabkota');
create unique index putaran_sekali on putaran (program, periode, kode_kabkota) where not tercatat;

-- The ledger. An entry starts, changes or ends a place in a programme from its month on.
create table hak (
  tempat_id uuid not null,     -- the place, which outlasts its holder and payee
  keluarga_id uuid not null,   -- the individu_id when no family is known
  individu_id uuid not null,   -- the payee
  urutan integer not null,     -- the round that added it, whose list is its authority
  berjalan boolean not null,   -- false: the place ends
  program text not null,
  periode text not null,
  sebab text not null,
  nilai_enc bytea,             -- as in penetapan_nilai; null: the programme's rate
  kode_desa text not null,
  kode_kabkota text not null,
  primary key (tempat_id, program, urutan, kode_kabkota),
  constraint hak_sebab check (case when berjalan
    then sebab in ('dibuka', 'ditetapkan', 'kembali', 'datang', 'pecah', 'beralih', 'penerima', 'alamat', 'nilai')
    else sebab in ('meninggal', 'pindah', 'dikecualikan', 'bergabung', 'berhenti') end)
);
select sebar('hak', 'kode_kabkota');
create index hak_keluarga on hak (keluarga_id);
create index hak_penerima on hak (individu_id);
create index hak_putaran on hak (kode_kabkota, program, urutan);

alter table putaran enable row level security;
create policy baca on putaran for select using (dalam_lingkup(kode_kabkota, null) and dalam_program(program));
create policy buat on putaran for insert with check (
  kode_kabkota = current_setting('app.tetap', true) and peran_sesi() = 'menteri');
create policy buat_sistem on putaran for insert to setara_pekerja with check (peran_sesi() = 'sistem');
alter table hak enable row level security;
create policy baca on hak for select using (dalam_lingkup(kode_kabkota, null) and dalam_program(program));
create policy buat on hak for insert with check (
  kode_kabkota = current_setting('app.tetap', true) and peran_sesi() = 'menteri');
create policy buat_sistem on hak for insert to setara_pekerja with check (peran_sesi() = 'sistem');
grant select on putaran, hak to setara_petugas, setara_nasional, setara_pekerja;
grant insert on putaran, hak to setara_nasional, setara_pekerja;

-- `beralih`: the place that `asal_id` held in the last list goes to `id`. `datang`: so does the row of `asal_id` in pindah_program.
-- `pecah`: `id` has split from `asal_id`, and gets a new place. `pulih`: `id` gets back what a merge took, from `asal_id` if given.
alter table fakta_program add column asal_id uuid;
alter table fakta_program add column alasan text;  -- `beralih`: the reason of its last line
-- squawk-ignore ban-drop-constraint
alter table fakta_program drop constraint fakta_program_hal_check;
alter table fakta_program add constraint fakta_program_hal_check
  check (hal in ('kembali', 'kehendak', 'ikut_individu', 'ikut_keluarga', 'beralih', 'datang', 'pecah', 'pulih')) not valid;

-- A place keeps its id and its amount on its way to another regency.
alter table pindah_program add column tempat_id uuid;
alter table pindah_program add column keluarga_id uuid;  -- the family that arrived with it; null: it follows the person
alter table pindah_program add column nilai_enc bytea;  -- sealed for (individu_id, program, terakhir)
alter table pindah_program add column pecah boolean;    -- the family split off from one that keeps its own place
create index pindah_program_keluarga on pindah_program (keluarga_id) where keluarga_id is not null;

-- A family's place of that month's list has left for another regency. The key lets it leave only once.
create table hak_pindah (
  keluarga_id uuid not null,
  program text not null,
  periode text not null,
  kode_kabkota text not null,
  primary key (keluarga_id, program, periode, kode_kabkota)
);
select sebar('hak_pindah', 'kode_kabkota');
alter table hak_pindah enable row level security;
create policy baca on hak_pindah for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on hak_pindah for insert to setara_pekerja with check (peran_sesi() = 'sistem');
grant select on hak_pindah to setara_petugas, setara_nasional, setara_pekerja;
grant insert on hak_pindah to setara_pekerja;
