-- Reports that no longer count are read only by who asks for them, by erasure, and on Citus by ikuti_segel().
create function dengan_batal() returns boolean language sql stable parallel safe
  return coalesce(current_setting('app.dibatalkan', true), '') = 'ya' or coalesce(current_setting('app.segel', true), '') = '3'
    or menghapus();

-- The village's offices speak only about a village's own programme, whose code holds that of the village.
create function program_desa_sesi(program text, kabkota text) returns boolean language sql stable parallel safe
  return case when program ~ '^D[0-9]{10}_' then dalam_lingkup(kabkota, substr(program, 2, 10)) else false end;

-- Why reports stopped counting, or count again.
create table pembayaran_batal (
  batal_id uuid not null,
  berkas_id uuid,     -- the file or batch of ticks, if all of it is meant
  pulih_id uuid,      -- the reversal that this one undoes
  petugas_pertama uuid,
  petugas_id uuid,
  sidik uuid not null,  -- digest of the ids of the rows that name it
  waktu timestamptz not null default jam(),
  -- 'cocok': rows of pembayaran_lepas whose news has since been stored for its person
  jenis text not null check (jenis in ('batal', 'pulih', 'cocok')),
  program text check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),  -- null: every programme of the file
  keterangan text,
  kode_kabkota text not null,
  primary key (batal_id, kode_kabkota),
  constraint pembayaran_batal_sekali unique (pulih_id, kode_kabkota),
  constraint pembayaran_batal_utuh check ((jenis = 'pulih') = (pulih_id is not null)
    and num_nonnulls(petugas_pertama, petugas_id, keterangan) = case when jenis = 'cocok' then 0 else 3 end),
  constraint pembayaran_batal_dua_orang check (petugas_pertama <> petugas_id)
);
select sebar('pembayaran_batal', 'kode_kabkota');
alter table pembayaran_batal enable row level security;
create policy baca on pembayaran_batal for select using (dalam_lingkup(kode_kabkota, null) and likely(peran_sesi() = 'sistem'));
create policy buat on pembayaran_batal for insert with check (dalam_lingkup(kode_kabkota, null) and baru_saja(waktu)
  and (jenis = 'cocok' or petugas_id = petugas_sesi() and diakui_sesi()
    and (peran_sesi() in ('kepala_opd', 'verifikator', 'admin_kabkota')
      or peran_sesi() = 'camat' and program_desa_sesi(program, kode_kabkota))));
create policy hapus_orang on pembayaran_batal for update to setara_pekerja using (menghapus());
grant select, insert on pembayaran_batal to setara_petugas, setara_nasional, setara_pekerja;
grant update (keterangan) on pembayaran_batal to setara_pekerja;

-- The reports that one sending of a file, or one batch of ticks, stored in a regency. The public log guards it.
create table pembayaran_kiriman (
  kiriman_id uuid not null,
  berkas_id uuid not null,
  sidik uuid not null,  -- digest of its rows in pembayaran and pembayaran_lepas
  jumlah integer not null check (jumlah > 0),
  kode_kabkota text not null,
  primary key (kiriman_id, kode_kabkota)
);
select sebar('pembayaran_kiriman', 'kode_kabkota');
alter table pembayaran_kiriman enable row level security;
create policy baca on pembayaran_kiriman for select using (dalam_lingkup(kode_kabkota, null) and likely(peran_sesi() = 'sistem'));
create policy buat on pembayaran_kiriman for insert with check (dalam_lingkup(kode_kabkota, null));
grant select, insert on pembayaran_kiriman to setara_petugas, setara_nasional, setara_pekerja;

-- Both are null in the rows of earlier releases.
alter table pembayaran_berkas add column program text[];
alter table pembayaran_berkas add column rupiah_tanpa_orang bigint;  -- reported as paid in the rows of `tanpa_orang`
create index if not exists pembayaran_berkas_nama on pembayaran_berkas (nama_berkas);
alter policy baca on pembayaran_berkas using (likely(dalam_lingkup(kode_kabkota, null)
  and (peran_sesi() in ('admin_kabkota', 'kepala_opd', 'verifikator', 'pusdatin', 'sistem') or pengirim_id = petugas_sesi())));

-- What a payment report says besides its amount. All null or 0 in the rows of earlier releases.
alter table pembayaran add column kiriman_id uuid;
alter table pembayaran add column mitra_id uuid;    -- the partner that sent it
alter table pembayaran add column baris integer;    -- its row in the file
alter table pembayaran add column disebut_id uuid;  -- the person whom the row named; null: it named a family
-- 0 for the first of several payments that are alike, so that they don't collapse into one
alter table pembayaran add column ulangan smallint not null default 0;
-- somebody collected it who was not named to; it went to a replacement; it replaces an earlier row;
-- it has another name, which its sender may not be told
alter table pembayaran add column ditandai text;
alter table pembayaran add constraint pembayaran_ditandai
  check (ditandai in ('pengambil_lain', 'pengganti', 'ralat', 'nama_lain')) not valid;
-- who collected cash: a member of the family, or a name under the key of `disebut_id`
alter table pembayaran add column pengambil_id uuid;
alter table pembayaran add column pengambil_enc bytea;
alter table pembayaran add column if not exists meralat uuid[];  -- the rows that it replaces
alter table pembayaran add column batal_id uuid;
-- false: it is reversed, or replaced by a correction that is not
alter table pembayaran add column if not exists berlaku boolean not null default true;
alter table pembayaran add constraint pembayaran_berlaku check (batal_id is null or not berlaku) not valid;
alter table pembayaran add constraint pembayaran_dibatalkan foreign key (batal_id, kode_kabkota)
  references pembayaran_batal (batal_id, kode_kabkota) not valid;
create index if not exists pembayaran_periode on pembayaran (program, periode, kode_kabkota);
create index if not exists pembayaran_berkas_id on pembayaran (berkas_id);
create index if not exists pembayaran_diubah on pembayaran (kode_kabkota) where not berlaku or meralat is not null;
alter policy baca on pembayaran using (
  dalam_lingkup(kode_kabkota, null) and dalam_program(program) and likely(berlaku or dengan_batal()) and segel_tampak(segel));
create policy buat_tunai on pembayaran for insert with check (dalam_lingkup(kode_kabkota, null) and baru_saja(waktu)
  and (peran_sesi() = 'verifikator' and program ~ '^D[0-9]{4,10}_'
    or peran_sesi() = 'operator_desa' and program_desa_sesi(program, kode_kabkota)));
create policy ralat on pembayaran for update using (
  dalam_lingkup(kode_kabkota, null) and dalam_program(program) and dengan_batal() and diakui_sesi()
  and (peran_sesi() in ('admin_kabkota', 'kepala_opd', 'verifikator', 'pusdatin', 'pemilik_program')
    or peran_sesi() = 'mitra' and mitra_id = mitra_sesi()
    or peran_sesi() in ('operator_desa', 'camat') and program_desa_sesi(program, kode_kabkota)));
grant update (berlaku) on pembayaran to setara_petugas, setara_nasional, setara_pekerja;
grant update (batal_id) on pembayaran to setara_petugas;

-- A reported payment that counts for nobody: its person is unknown, or has another name than the row.
create table pembayaran_lepas (
  lepas_id uuid not null,
  berkas_id uuid not null,
  kiriman_id uuid,
  kunci uuid,        -- a keyed hash of its news, by which that is known when it comes again
  batal_id uuid,
  individu_id uuid,  -- who has the row's NIK
  waktu timestamptz not null default jam(),
  tanggal date not null,
  baris integer not null,
  jumlah integer not null check (jumlah > 0),
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  periode text not null check (periode ~ '^[0-9]{4}-(0[1-9]|1[0-2])$'),
  kode_kabkota text not null,
  primary key (lepas_id, kode_kabkota)
);
select sebar('pembayaran_lepas', 'kode_kabkota');
alter table pembayaran_lepas add constraint pembayaran_lepas_dibatalkan foreign key (batal_id, kode_kabkota)
  references pembayaran_batal (batal_id, kode_kabkota) not valid;
create index pembayaran_lepas_periode on pembayaran_lepas (kode_kabkota, program, periode);
create index pembayaran_lepas_orang on pembayaran_lepas (individu_id) where individu_id is not null;
create index pembayaran_lepas_kunci on pembayaran_lepas (kunci);
create index pembayaran_lepas_berkas on pembayaran_lepas (berkas_id);
alter table pembayaran_lepas enable row level security;
-- An outside role was told that a protected person's row is about nobody, so it must not see which rows really are.
create policy baca on pembayaran_lepas for select using (
  dalam_lingkup(kode_kabkota, null) and dalam_program(program) and likely(batal_id is null or dengan_batal())
  and (individu_id is not null or segel_tampak(2::smallint)));
create policy buat on pembayaran_lepas for insert with check (
  dalam_lingkup(kode_kabkota, null) and dalam_program(program) and baru_saja(waktu)
  and peran_sesi() in ('admin_kabkota', 'kepala_opd', 'pusdatin', 'pemilik_program', 'mitra'));
create policy ralat on pembayaran_lepas for update using (
  dalam_lingkup(kode_kabkota, null) and dalam_program(program) and dengan_batal()
  and (peran_sesi() in ('sistem', 'admin_kabkota', 'kepala_opd', 'verifikator', 'pusdatin', 'pemilik_program', 'mitra')
    or peran_sesi() in ('operator_desa', 'camat') and program_desa_sesi(program, kode_kabkota)));
grant select, insert on pembayaran_lepas to setara_petugas, setara_nasional, setara_pekerja;
grant update (batal_id) on pembayaran_lepas to setara_petugas, setara_nasional, setara_pekerja;
select pasang_segel('pembayaran_lepas');
