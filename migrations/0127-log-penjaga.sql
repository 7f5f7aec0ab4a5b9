-- What lets the program notice that the database's owner changed a row (docs/manual/public-log.md). Each `tanda` is made with a key
-- that is not in the database.

-- The fingerprint of each guarded row (src/platform/audit/ledger.ts). The sequencer gathers them in blocks, each a leaf of the log.
create table log_baris (
  baris_id uuid not null,
  tabel text not null,
  sidik uuid not null,                   -- the first 16 bytes of the SHA-256 of its named columns
  tanda uuid,                            -- vouches for it without its block
  blok bigint,                           -- how many rows of this table and regency are in earlier blocks
  kode_kabkota text not null,
  primary key (baris_id, tabel, kode_kabkota),
  constraint log_baris_dijamin check (tanda is not null or blok is not null)
);
select sebar('log_baris', 'kode_kabkota');
create index log_baris_blok on log_baris (tabel, kode_kabkota, blok) where blok is not null;
create index log_baris_baru on log_baris (tabel, kode_kabkota, baris_id) where blok is null;
alter table log_baris enable row level security;
create policy baca on log_baris for select to setara_pekerja using (peran_sesi() = 'sistem');
create policy buat on log_baris for insert with check (
  dalam_lingkup(kode_kabkota, null) and (blok is null or peran_sesi() = 'sistem'));
create policy ubah on log_baris for update to setara_pekerja using (blok is null and peran_sesi() = 'sistem')
  with check (blok is not null);
grant insert on log_baris to setara_petugas, setara_nasional;
grant select, insert, update (blok) on log_baris to setara_pekerja;

-- How many rows the blocks hold, so that the newest can't be taken away either.
create table log_keadaan (
  satu boolean primary key default true check (satu),
  isi text not null,
  tanda uuid not null
);
select sebar('log_keadaan');
grant select, insert, update on log_keadaan to setara_pekerja;

-- The fingerprints of a decided list, stored with it. The logged root leaves out who has a place, since when, and the amounts.
create table log_daftar (
  periode text not null,
  program text not null,                 -- '': the ministry's month
  isi text not null,
  tanda uuid not null,
  kode_kabkota text not null,
  primary key (periode, program, kode_kabkota)
);
select sebar('log_daftar', 'kode_kabkota');
alter table log_daftar enable row level security;
create policy baca on log_daftar for select to setara_pekerja using (peran_sesi() = 'sistem');
create policy buat on log_daftar for insert with check (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('menteri', 'sistem'));
create policy ubah on log_daftar for update to setara_pekerja using (peran_sesi() = 'sistem');
grant insert on log_daftar to setara_nasional;
grant select, insert, update (isi, tanda) on log_daftar to setara_pekerja;

-- A difference between stored rows and the log. Public, but for the officers and their reason.
create table log_selisih (
  selisih_id uuid primary key,           -- a keyed hash of the rows as they were found: another change is another difference
  hal text not null check (hal in ('daftar', 'catatan', 'peristiwa', 'audit', 'log')),
  kode_wilayah text not null check (kode_wilayah ~ '^[0-9]{4}$'), -- '0000': the whole installation
  bagian text not null,                  -- which list, or which part of the rows
  keadaan text not null check (keadaan in ('berbeda', 'berubah', 'cocok', 'diterima')), -- berubah: a newer row replaces it
  waktu timestamptz not null,
  selesai_pada timestamptz,
  dasar text,                            -- why two officers accepted the rows as they are
  petugas_id uuid,
  petugas_kedua_id uuid,
  tanda uuid,
  constraint selisih_dua_orang check (keadaan <> 'diterima'
    or (num_nulls(dasar, petugas_id, petugas_kedua_id, tanda) = 0 and petugas_id <> petugas_kedua_id))
);
select sebar('log_selisih');
alter table log_selisih enable row level security;
create policy baca on log_selisih for select using (true);
create policy buat on log_selisih for insert to setara_pekerja with check (peran_sesi() = 'sistem' and keadaan = 'berbeda');
create policy ubah on log_selisih for update to setara_pekerja using (peran_sesi() = 'sistem')
  with check (keadaan <> 'diterima');
create policy terima on log_selisih for update to setara_petugas, setara_nasional
  using (keadaan = 'berbeda' and peran_sesi() in ('menteri', 'kepala_opd')
    and (kode_wilayah = '0000' or dalam_lingkup(kode_wilayah, null)))
  with check (keadaan = 'diterima' and petugas_id = petugas_sesi());
grant select (hal, kode_wilayah, bagian, keadaan, waktu, selesai_pada) on log_selisih to setara_publik;
grant select, update (keadaan, selesai_pada, dasar, petugas_id, petugas_kedua_id, tanda) on log_selisih
  to setara_petugas, setara_nasional;
grant select, insert, update (keadaan, waktu, selesai_pada) on log_selisih to setara_pekerja;

-- As in 0023-open.sql, but a month counts only when it shows a figure: that it was chosen told of a single proposal.
create or replace function bulan_kini() returns text
  language sql stable security definer set search_path = pg_catalog, public as $$
    select coalesce(max(a.periode), to_char(public.jam() at time zone 'Asia/Jakarta', 'YYYY-MM'))
    from public.angka_berjalan a
    where a.periode <= to_char(public.jam() at time zone 'Asia/Jakarta', 'YYYY-MM') and a.isi -> 'per_status' <> '[]'
  $$;
-- The regencies whose month shows a figure.
create or replace function bulan_daftar(bulan text) returns setof text
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
#variable_conflict use_column
begin
  return query
    select a.kode_kabkota from public.angka_berjalan a where a.periode = bulan and a.isi -> 'per_status' <> '[]' order by 1;
end $$;
