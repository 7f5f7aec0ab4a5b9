-- Who stands behind a month's figures on payments, as its count judged them. Only the officers' lists read it.
create table indikator_daftar (
  dihitung timestamptz not null,  -- as in indikator
  bagian boolean not null,  -- they are in the figure's part
  periode text not null check (periode ~ '^[0-9]{4}-(0[1-9]|1[0-2])$'),
  kode text not null check (kode ~ '^[a-z_]{0,40}$'),  -- '': the row that says that the regency's month is kept
  kode_desa text not null,
  program text not null check (program ~ '^([A-Z][A-Z0-9_]{1,23})?$'),
  individu_ids uuid[] not null,  -- with keluarga_ids, a pair for each line of the list; an erased id is all zeros
  keluarga_ids uuid[] not null,
  kode_kabkota text not null,
  primary key (periode, kode, bagian, kode_desa, program, kode_kabkota),
  constraint indikator_daftar_pasangan check (cardinality(individu_ids) = cardinality(keluarga_ids))
);
select sebar('indikator_daftar', 'kode_kabkota');
alter table indikator_daftar enable row level security;
-- It has the ids of protected people, so only those roles read it that both open these lists and may know of them.
create policy baca on indikator_daftar for select using (
  dalam_lingkup(kode_kabkota, kode_desa) and likely(peran_sesi() in ('kepala_opd', 'pusdatin', 'menteri', 'sistem')));
create policy buat on indikator_daftar for insert to setara_pekerja with check (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
create policy hapus on indikator_daftar for delete to setara_pekerja using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
create policy hapus_orang on indikator_daftar for update to setara_pekerja using (menghapus());
grant select on indikator_daftar to setara_petugas, setara_nasional;
grant select, insert, delete, update (individu_ids, keluarga_ids) on indikator_daftar to setara_pekerja;
