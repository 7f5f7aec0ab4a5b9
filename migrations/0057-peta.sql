-- squawk-ignore-file ban-drop-constraint
-- Three photos of a case from the person's side, and three from officers.
alter table foto drop constraint foto_paling_banyak;
alter table foto add constraint foto_paling_banyak check (urutan between 1 and 6) not valid;

-- The act that recorded a visit: only the same act may come again.
alter table kunjungan_keluarga add column peristiwa_id uuid;
grant update (peristiwa_id) on kunjungan_keluarga to setara_petugas;

-- A keyed hash of the answers of each act that came through a page or the API. With it, an act that is sent again can be told from
-- other answers under the same id.
create table sidik_tindakan (
  sidik_tindakan_id uuid not null,       -- made from the act's name and id
  sidik_bi bytea not null check (octet_length(sidik_bi) = 16),
  petugas_id uuid,
  kode_kabkota text not null,            -- of the case, else of the officer
  primary key (sidik_tindakan_id, kode_kabkota)
);
select sebar('sidik_tindakan', 'kode_kabkota');
alter table sidik_tindakan enable row level security;
create policy baca on sidik_tindakan for select using (petugas_id = petugas_sesi() or dalam_lingkup(kode_kabkota, null));
create policy buat on sidik_tindakan for insert with check (petugas_id is not distinct from petugas_sesi());
grant select, insert on sidik_tindakan to setara_petugas, setara_nasional, setara_pekerja;

-- The shape of a region, for maps. It is no legal boundary and decides nothing. A newer file replaces it.
create table batas_wilayah (
  kode text primary key check (kode ~ '^([0-9]{2}|[0-9]{4}|[0-9]{6}|[0-9]{10})$'),
  bentuk jsonb not null,                 -- the coordinates of a GeoJSON MultiPolygon
  bentuk_kasar jsonb not null,           -- with fewer points, for maps of many regions
  sumber text not null check (sumber ~ '\S'),
  buatan boolean not null,               -- generated, and not the region's real shape
  waktu timestamptz not null default jam()
);
select sebar('batas_wilayah');
create index batas_wilayah_tingkat on batas_wilayah (length(kode), kode collate "C");
alter table batas_wilayah enable row level security;
create policy baca on batas_wilayah for select using (true);
create policy buat on batas_wilayah for insert with check (
  dalam_lingkup(left(kode, 4), null) and peran_sesi() in ('admin_kabkota', 'pusdatin', 'sistem'));
create policy ubah on batas_wilayah for update using (
  dalam_lingkup(left(kode, 4), null) and peran_sesi() in ('admin_kabkota', 'pusdatin', 'sistem'));
grant select on batas_wilayah to setara_petugas, setara_nasional, setara_pekerja, setara_publik;
grant insert, update (bentuk, bentuk_kasar, sumber, buatan, waktu) on batas_wilayah to setara_petugas, setara_nasional, setara_pekerja;
