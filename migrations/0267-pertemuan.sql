-- A meeting with somebody who has needs, on a case: as it was arranged, or as it went. Rows are only added.
create table pertemuan (
  pertemuan_id uuid not null,  -- the id of its step, where it has one
  perkara_id uuid not null,
  individu_id uuid not null,
  jenis text not null check (jenis in ('janji', 'hasil')),
  tanggal date not null,
  petugas_id uuid not null,
  waktu timestamptz not null default jam(),
  urutan integer not null,  -- the case's last step before it
  isi_enc bytea not null,
  kode_kabkota text not null,
  primary key (pertemuan_id, kode_kabkota)
);
select sebar('pertemuan', 'kode_kabkota');
alter table pertemuan add constraint pertemuan_perkara foreign key (perkara_id, kode_kabkota)
  references perkara (perkara_id, kode_kabkota) not valid;
create index pertemuan_kasus on pertemuan (perkara_id);
create index pertemuan_orang on pertemuan (individu_id);
alter table pertemuan enable row level security;
-- That a row exists says that she has a need, so the village reads none. A ticket reads only what was arranged.
create policy baca on pertemuan for select using (likely(dalam_lingkup(kode_kabkota, null) and perkara_tampak(perkara_id)
  and (peran_sesi() in ('sistem', 'petugas_lapangan', 'verifikator', 'kepala_opd', 'pusdatin', 'dpo')
    or peran_sesi() = 'pembuat' and jenis = 'janji')));
create policy buat on pertemuan for insert with check (dalam_lingkup(kode_kabkota, null) and baru_saja(waktu)
  and petugas_id = petugas_sesi() and peran_sesi() = case jenis when 'janji' then 'verifikator' else 'petugas_lapangan' end);
grant select, insert on pertemuan to setara_petugas, setara_nasional;
grant select on pertemuan to setara_pekerja;
select pasang_segel('pertemuan');
