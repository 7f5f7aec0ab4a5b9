-- A record that a file of proposals has made, and somebody known who it may be. It gets no aid until their pair is judged.
create table pasangan_ragu (
  ditahan_id uuid not null,
  dikenal_id uuid not null,
  kode_kabkota text not null,
  primary key (ditahan_id, dikenal_id, kode_kabkota)
);
select sebar('pasangan_ragu', 'kode_kabkota');
create index pasangan_ragu_dikenal on pasangan_ragu (kode_kabkota, dikenal_id);

-- It replaces pasangan.ditahan_id, which came too late: only a job may make a pair. That column stays for a rollback.
insert into pasangan_ragu (ditahan_id, dikenal_id, kode_kabkota)
select ditahan_id, case when ditahan_id = individu_id then individu_id_lain else individu_id end, kode_kabkota
from pasangan where ditahan_id is not null;

alter table pasangan_ragu enable row level security;
create policy lingkup on pasangan_ragu using (dalam_lingkup(kode_kabkota, null));
grant select, insert on pasangan_ragu to setara_petugas, setara_nasional, setara_pekerja;
