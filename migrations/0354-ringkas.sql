-- For which month and release a regency's derived rows were built. `versi` counts the fills, so that a reader notices one.
create table ringkas_kabkota (
  periode text not null check (periode ~ '^[0-9]{4}-[0-9]{2}$'),
  bentuk uuid not null,
  versi int not null,
  kode_kabkota text not null,
  primary key (kode_kabkota)
);
select sebar('ringkas_kabkota', 'kode_kabkota');
alter table ringkas_kabkota enable row level security;
create policy lingkup on ringkas_kabkota using (dalam_lingkup(kode_kabkota, null)
  and likely(peran_sesi() in ('sistem', 'kepala_opd', 'verifikator', 'operator_desa', 'petugas_lapangan', 'pusdatin')));
grant select on ringkas_kabkota to setara_petugas, setara_nasional;
grant select, insert, update (periode, bentuk, versi) on ringkas_kabkota to setara_pekerja;

-- What lists ask about a person, derived from the register. Nobody who is sealed, erased or dead has a row. No decision reads it.
create table ringkas_orang (
  individu_id uuid not null,
  keluarga_id uuid not null,
  jumlah_anggota int not null,
  terpencar boolean not null,
  ber_nik boolean not null,
  pernah_terdaftar boolean not null,
  keluarga_terdaftar boolean not null,
  bantuan boolean not null,
  gagal_bayar boolean not null,
  kode_kabkota text not null,
  kode_desa text not null,
  desil smallint,
  desil_sampai smallint,
  umur smallint,
  tahun_lahir smallint,
  kepala_keluarga boolean,
  kepala_perempuan boolean,
  jenis_kelamin text,
  rentan_enc bytea,
  program text[] not null,
  nama_norm text collate "C" not null,
  primary key (individu_id, kode_kabkota)
);
select sebar('ringkas_orang', 'kode_kabkota');
create index ringkas_orang_desa on ringkas_orang (kode_desa);
create index ringkas_orang_keluarga on ringkas_orang (keluarga_id);

-- The same about a family. `individu_id`, the name and the village are its head's.
create table ringkas_keluarga (
  keluarga_id uuid not null,
  individu_id uuid not null,
  jumlah_anggota int not null,
  terpencar boolean not null,
  pernah_terdaftar boolean not null,
  bantuan boolean not null,
  gagal_bayar boolean not null,
  kode_kabkota text not null,
  kode_desa text not null,
  desil smallint,
  desil_sampai smallint,
  kepala_perempuan boolean,
  program text[] not null,
  nama_norm text collate "C" not null,
  primary key (keluarga_id, kode_kabkota)
);
select sebar('ringkas_keluarga', 'kode_kabkota');
create index ringkas_keluarga_desa on ringkas_keluarga (kode_desa);
create index ringkas_orang_terpencar on ringkas_orang (kode_desa) where terpencar;

-- A row holds every programme and the decile, so only the roles that have lists read it. One that is `terpencar` sums up
-- records of several villages, and is closed to who sees only some villages.
alter table ringkas_orang enable row level security;
create policy lingkup on ringkas_orang using (dalam_lingkup(kode_kabkota, kode_desa)
  and likely(peran_sesi() in ('sistem', 'kepala_opd', 'verifikator', 'operator_desa', 'petugas_lapangan', 'pusdatin')
    and (not terpencar or current_setting('app.desa', true) = '')));
alter table ringkas_keluarga enable row level security;
create policy lingkup on ringkas_keluarga using (dalam_lingkup(kode_kabkota, kode_desa)
  and likely(peran_sesi() in ('sistem', 'kepala_opd', 'verifikator', 'operator_desa', 'petugas_lapangan', 'pusdatin')
    and (not terpencar or current_setting('app.desa', true) = '')));
grant select on ringkas_orang, ringkas_keluarga to setara_petugas, setara_nasional;
grant select, insert, delete on ringkas_orang, ringkas_keluarga to setara_pekerja;
