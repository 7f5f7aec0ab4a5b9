-- The findings of an imported register. They are about a person who has no case, so they are no rows of `anomali`.
create table anomali_individu (
  individu_id uuid not null,
  kode text[] not null,                  -- the codes that are still open; the audit has who closed the others
  tenggat timestamptz,                   -- null: nothing is open
  created_at timestamptz not null default jam(),
  kode_desa text not null,
  kode_kabkota text not null,
  primary key (individu_id, kode_kabkota),
  constraint anomali_individu_terbuka check ((tenggat is null) = (cardinality(kode) = 0)),
  foreign key (individu_id, kode_kabkota) references individu (individu_id, kode_kabkota)
);
select sebar('anomali_individu', 'kode_kabkota');
create index anomali_individu_antrean on anomali_individu (kode_kabkota, tenggat, individu_id) where tenggat is not null;
create index anomali_individu_desa on anomali_individu (kode_desa, tenggat, individu_id) where tenggat is not null;
alter table anomali_individu enable row level security;
create policy lingkup on anomali_individu using (dalam_lingkup(kode_kabkota, null)
  and peran_sesi() in ('operator_desa', 'verifikator', 'dukcapil', 'admin_kabkota', 'pusdatin', 'sistem'));
grant select, insert, update (kode, tenggat, kode_desa) on anomali_individu to setara_petugas, setara_nasional, setara_pekerja;

-- True: its findings are in that table. A job does it for the files of earlier versions.
alter table impor add column anomali_dibuka boolean;
grant update (anomali_dibuka) on impor to setara_petugas, setara_nasional, setara_pekerja;
