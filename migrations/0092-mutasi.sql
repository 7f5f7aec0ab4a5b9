-- Deaths and moves go to the ministry with the next hand-over, and so does the correction of a wrong death.

-- One person whom a hand-over reports. The newest row of a person is what the ministry was told last.
create table penyerahan_mutasi (
  penyerahan_id uuid not null,
  individu_id uuid not null,
  urutan integer not null check (urutan >= 1),   -- the person's first report, their second, ...
  status_hidup text not null check (status_hidup in ('meninggal', 'pindah', 'hidup')),
  program text[] not null,                       -- what they or their family had then; DTKS is the listing
  nomor_keluarga integer not null,               -- its page for typing, after the families of the cases
  diketik boolean not null default false,
  kode_kabkota text not null,
  primary key (individu_id, urutan, kode_kabkota)
);
select sebar('penyerahan_mutasi', 'kode_kabkota');
alter table penyerahan_mutasi add constraint penyerahan_mutasi_induk foreign key (penyerahan_id, kode_kabkota)
  references penyerahan (penyerahan_id, kode_kabkota) not valid;
alter table penyerahan_mutasi add constraint penyerahan_mutasi_individu foreign key (individu_id, kode_kabkota)
  references individu (individu_id, kode_kabkota) not valid;
create index penyerahan_mutasi_isi on penyerahan_mutasi (penyerahan_id);
alter table penyerahan_mutasi enable row level security;
create policy lingkup on penyerahan_mutasi using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('verifikator', 'kepala_opd'));
grant select, insert, update (diketik) on penyerahan_mutasi to setara_petugas;

-- squawk-ignore require-concurrent-index-creation
create index individu_tiada on individu (kode_kabkota) where status_hidup in ('meninggal', 'pindah');

-- How a family stood when one of it died, so that a wrong death can be undone. A membership that began on the same day is
-- overwritten by the change of head, so its history does not tell.
create table kematian_anggota (
  individu_id uuid not null,
  urutan integer not null,        -- the statement by which the death took effect
  anggota_id uuid not null,       -- each member, the dead person too
  keluarga_id uuid,               -- null: the dead person was in no family
  hubungan_sebelum smallint,
  hubungan_sesudah smallint,
  versi_cerai_mati integer,       -- the version of their facts that made them a widow or widower
  kode_kabkota text not null,
  primary key (individu_id, urutan, anggota_id, kode_kabkota)
);
select sebar('kematian_anggota', 'kode_kabkota');
alter table kematian_anggota add constraint kematian_anggota_kata foreign key (individu_id, urutan, kode_kabkota)
  references kematian_keterangan (individu_id, urutan, kode_kabkota) not valid;
alter table kematian_anggota enable row level security;
create policy lingkup on kematian_anggota using (dalam_lingkup(kode_kabkota, null));
grant select, insert on kematian_anggota to setara_petugas, setara_nasional, setara_pekerja;
