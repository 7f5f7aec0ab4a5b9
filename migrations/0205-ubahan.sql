-- squawk-ignore-file ban-drop-constraint
-- Like a membership, a row of `ubahan` is hidden with its person, and not with the family that she left.
create or replace function tulis_segel(kabkota text, kolom text, ids uuid[], taraf smallint) returns void language plpgsql as $$
declare
  tabel regclass;
begin
  if cardinality(ids) = 0 then return; end if;
  -- A row follows its case where it must have one; otherwise its person or its family. A name that ends in a number is
  -- a cluster's part of a table.
  for tabel in select a.attrelid from pg_attribute a join pg_class c on c.oid = a.attrelid
      where a.attname in ('segel', 'perkara_id', kolom) and c.relkind = 'r' and c.relnamespace = 'public'::regnamespace
        and c.relname !~ '_[0-9]+$' and c.relname not in ('nik_indeks', 'perkara')
        and (c.relname not in ('anggota_keluarga', 'ubahan') or kolom = 'individu_id')
      group by a.attrelid
      having array_agg(a.attname::text) @> array['segel', kolom]
        and bool_or(a.attname = 'perkara_id' and a.attnotnull) = (kolom = 'perkara_id')
      order by a.attrelid loop
    execute format('update %s set segel = $3 where kode_kabkota = $1 and %I = any ($2) and segel <> $3', tabel, kolom)
      using kabkota, ids, taraf;
  end loop;
end $$;

-- What one officer changed of the facts that decide aid, with what held before. Where that makes a difference, a
-- decided list takes the earlier facts until a second officer agrees.
create table ubahan (
  ubahan_id uuid not null,
  n bigint generated always as identity,  -- order of insertion
  hal text not null check (hal in ('anggota', 'fakta', 'hunian', 'desil')),
  individu_id uuid,
  keluarga_id uuid,            -- `anggota`: the family before, if any
  tujuan_id uuid,              -- `anggota`: the family after, if any
  tentang_id uuid not null generated always as (coalesce(individu_id, keluarga_id, ubahan_id)) stored,
  hubungan_keluarga smallint,  -- `anggota`: the relation before
  versi integer,               -- `fakta`, `hunian`: the version before; 0: there was none
  sumber_desil text,           -- `desil`: one row stands for all that were stored together
  impor_id uuid,               -- `desil`: the file, with whose aid they are confirmed
  keluarga_berubah uuid[],     -- `desil`: the families that get another decile, or their first; null once it is obsolete
  jumlah integer generated always as (cardinality(keluarga_berubah)) stored,
  pencatat_id uuid not null,
  peran_pencatat text not null,
  waktu timestamptz not null default jam(),
  catatan_id uuid,             -- the note that shows its difference
  pemutus_id uuid,             -- the second officer; null while it is open
  diputus_pada timestamptz,
  kode_kabkota text not null,
  primary key (ubahan_id, kode_kabkota),
  constraint ubahan_dua_orang check (pemutus_id <> pencatat_id),
  constraint ubahan_utuh check (
    (hal in ('anggota', 'fakta')) = (individu_id is not null)
    and (hal in ('fakta', 'hunian')) = (versi is not null) and (hal = 'desil') = (sumber_desil is not null)
    and (pemutus_id is null) = (diputus_pada is null))
);
select sebar('ubahan', 'kode_kabkota');
create index ubahan_tentang on ubahan (tentang_id);
create index ubahan_kabkota on ubahan (kode_kabkota) where pemutus_id is null;
create index ubahan_tujuan on ubahan (tujuan_id) where tujuan_id is not null;
create index ubahan_dicatat on ubahan (catatan_id) where catatan_id is not null;

alter table ubahan enable row level security;
create policy baca on ubahan for select using (
  dalam_lingkup(kode_kabkota, null)
  and likely(peran_sesi() in ('sistem', 'menteri', 'kepala_opd', 'verifikator', 'petugas_lapangan')
    or peran_sesi() = 'pusdatin' and hal = 'desil'));
create policy buat on ubahan for insert with check (
  dalam_lingkup(kode_kabkota, null) and pencatat_id = petugas_sesi() and baru_saja(waktu)
  and pemutus_id is null and catatan_id is null);
-- a decile that waits goes on waiting in the regency to which its family moves
create policy bawa on ubahan for insert to setara_pekerja with check (
  dalam_lingkup(kode_kabkota, null) and hal = 'desil' and pemutus_id is null and catatan_id is null);
create policy putus on ubahan for update to setara_petugas, setara_nasional
  using (dalam_lingkup(kode_kabkota, null) and pemutus_id is null)
  with check (pemutus_id = petugas_sesi() and baru_saja(diputus_pada) and diakui_sesi()
    and (peran_sesi() in ('kepala_opd', 'verifikator') or peran_sesi() = 'menteri' and peran_pencatat = 'pusdatin'));
-- a verification that is taken back opens again what it had settled
create policy buka on ubahan for update to setara_petugas, setara_nasional
  using (dalam_lingkup(kode_kabkota, null) and (pemutus_id = petugas_sesi() or peran_sesi() = 'kepala_opd'))
  with check (pemutus_id is null);
create policy catat on ubahan for update to setara_pekerja using (dalam_lingkup(kode_kabkota, null) and pemutus_id is null);
grant select, insert on ubahan to setara_petugas, setara_nasional, setara_pekerja;
grant update (pemutus_id, diputus_pada) on ubahan to setara_petugas, setara_nasional;
grant update (catatan_id, keluarga_berubah) on ubahan to setara_pekerja;

-- No list takes a decile while this change is open.
alter table desil add column ubahan_id uuid;

-- Where no signed line names who is paid, every reader takes the family as it stood before the open changes.
alter table ubahan add column anak boolean;  -- `fakta`: they were a child before; null: the change does not touch that
alter table ubahan add column lepas boolean not null default false;  -- its families had no aid, so it holds no payee
grant update (lepas) on ubahan to setara_pekerja;
create index ubahan_keluarga on ubahan (keluarga_id) where pemutus_id is null;
create policy baca_penerima on ubahan for select using (
  dalam_lingkup(kode_kabkota, null) and pemutus_id is null and not lepas and (hal = 'anggota' or anak is not null));
create index ubahan_orang on ubahan (individu_id);
select pasang_segel('ubahan');

-- What a note of the kind `ubahan` shows: ids, places, amounts and ranks. Deleted once it is confirmed or obsolete.
create table ubahan_catatan (
  catatan_id uuid not null,
  isi_enc bytea not null,
  kode_kabkota text not null,
  primary key (catatan_id, kode_kabkota)
);
select sebar('ubahan_catatan', 'kode_kabkota');
alter table ubahan_catatan enable row level security;
create policy lingkup on ubahan_catatan using (
  dalam_lingkup(kode_kabkota, null) and likely(peran_sesi() in ('sistem', 'kepala_opd', 'verifikator')));
grant select on ubahan_catatan to setara_petugas, setara_nasional, setara_pekerja;
grant insert, delete on ubahan_catatan to setara_pekerja;

-- What a list did not give because a change waited: a higher amount, or a place for a family that split off.
create table ubahan_tahan (
  ubahan_id uuid not null,     -- the newest of the changes
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  periode text not null,
  keluarga_id uuid not null,
  individu_id uuid not null,
  asal_id uuid,                -- the family that it split from
  nilai_enc bytea,             -- the higher amount
  kode_kabkota text not null,
  primary key (ubahan_id, program, periode, keluarga_id, individu_id, kode_kabkota),
  constraint ubahan_tahan_utuh check ((asal_id is null) <> (nilai_enc is null))
);
select sebar('ubahan_tahan', 'kode_kabkota');
alter table ubahan_tahan enable row level security;
create policy baca on ubahan_tahan for select using (
  dalam_lingkup(kode_kabkota, null) and likely(peran_sesi() in ('sistem', 'menteri')));
create policy buat on ubahan_tahan for insert with check (
  kode_kabkota = current_setting('app.tetap', true) and peran_sesi() = 'menteri');
create policy buat_daerah on ubahan_tahan for insert to setara_pekerja with check (
  peran_sesi() = 'sistem' and kode_kabkota || ' ' || periode || ' ' || program = current_setting('app.daerah', true));
grant select, insert on ubahan_tahan to setara_nasional, setara_pekerja;

-- The system writes such a note in the name of an officer who made the change.
alter table catatan_bantuan drop constraint catatan_bantuan_jenis_check;
alter table catatan_bantuan add constraint catatan_bantuan_jenis_check check (jenis in ('petugas', 'impor', 'pembayaran', 'bpjs',
  'penerima', 'identitas', 'lama', 'hidup', 'pisah', 'pulih', 'kelahiran', 'reaktivasi', 'batal_lahir', 'jawaban_aktif',
  'jawaban_nonaktif', 'segel', 'ubahan')) not valid;
alter table catatan_bantuan drop constraint catatan_bantuan_utuh;
alter table catatan_bantuan add constraint catatan_bantuan_utuh check (
  (jenis = 'penerima') = (keluarga_id is not null) and (jenis = 'identitas') = (versi is not null)
  and (jenis = 'pisah') = (tujuan_id is not null)
  and (jenis = 'ubahan' or (jenis in ('impor', 'pembayaran', 'bpjs', 'lama')) = (individu_id is null))) not valid;
create policy buat_ubahan on catatan_bantuan for insert to setara_pekerja with check (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem' and jenis = 'ubahan');

alter table pratinjau drop constraint pratinjau_perubahan_check;
alter table pratinjau add constraint pratinjau_perubahan_check
  check (perubahan in ('masuk', 'keluar', 'tetap', 'di_luar_kuota', 'menunggu', 'ditahan')) not valid;
