-- How a person is to be met, called and written to. It changes neither who sees her nor what she is owed.
-- Rows are only added: src/core/penduduk/akomodasi/akomodasi.ts says which of them hold.
create table akomodasi (
  akomodasi_id uuid not null,
  individu_id uuid not null,
  perkara_id uuid,  -- the case whose form or key asked
  petugas_id uuid,
  waktu timestamptz not null default jam(),
  urutan integer not null,  -- among her rows of one moment
  -- 'kasus': for that case only, since anybody can type a NIK; 'tambah': added to her record; 'tetap': her whole record
  taraf text not null check (taraf in ('kasus', 'tambah', 'tetap')),
  isi_enc bytea not null,
  kode_kabkota text not null,
  primary key (akomodasi_id, kode_kabkota),
  constraint akomodasi_kasus check (taraf <> 'kasus' or perkara_id is not null)
);
select sebar('akomodasi', 'kode_kabkota');
alter table akomodasi add constraint akomodasi_individu foreign key (individu_id, kode_kabkota)
  references individu (individu_id, kode_kabkota) not valid;
create index akomodasi_orang on akomodasi (individu_id);
alter table akomodasi enable row level security;
create policy baca on akomodasi for select using (dalam_lingkup(kode_kabkota, null)
  and likely(peran_sesi() not in ('mitra', 'provinsi', 'penandatangan', 'auditor'))
  and (not oleh_pendamping() or individu_id = any (individu_sesi())));
-- The village does not read the whole record, so it can't replace it.
create policy buat on akomodasi for insert with check (dalam_lingkup(kode_kabkota, null) and baru_saja(waktu)
  and petugas_id is not distinct from petugas_sesi() and perkara_tampak(perkara_id)
  and (taraf <> 'tetap' or peran_sesi() not in ('operator_desa', 'camat') and not oleh_pendamping()));
grant select, insert on akomodasi to setara_petugas, setara_nasional, setara_pekerja;
select pasang_segel('akomodasi');
