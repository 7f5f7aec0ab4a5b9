-- What a payment report says besides its amount. All null or 0 in the rows of earlier releases.
alter table pembayaran add column baris integer;    -- its row in the file
alter table pembayaran add column disebut_id uuid;  -- the person whom the row named; null: it named a family
-- 0 for the first of several payments that are alike, so that they don't collapse into one
alter table pembayaran add column ulangan smallint not null default 0;
-- somebody collected it who was not named to; it went to a replacement; it replaces an earlier row
alter table pembayaran add column ditandai text;
alter table pembayaran add constraint pembayaran_ditandai check (ditandai in ('pengambil_lain', 'pengganti', 'ralat')) not valid;
create index if not exists pembayaran_periode on pembayaran (program, periode, kode_kabkota);

-- A reported payment that counts for nobody: its person is unknown, or has another name than the row.
create table pembayaran_lepas (
  lepas_id uuid not null,
  berkas_id uuid not null,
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
create index pembayaran_lepas_periode on pembayaran_lepas (kode_kabkota, program, periode);
create index pembayaran_lepas_orang on pembayaran_lepas (individu_id) where individu_id is not null;
alter table pembayaran_lepas enable row level security;
-- An outside role was told that a protected person's row is about nobody, so it must not see which rows really are.
create policy baca on pembayaran_lepas for select using (
  dalam_lingkup(kode_kabkota, null) and dalam_program(program) and (individu_id is not null or segel_tampak(2::smallint)));
create policy buat on pembayaran_lepas for insert with check (
  dalam_lingkup(kode_kabkota, null) and dalam_program(program) and baru_saja(waktu));
grant select, insert on pembayaran_lepas to setara_petugas, setara_nasional, setara_pekerja;
select pasang_segel('pembayaran_lepas');
