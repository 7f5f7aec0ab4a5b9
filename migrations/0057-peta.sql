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
