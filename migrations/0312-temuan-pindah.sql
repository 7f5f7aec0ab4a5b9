-- A mover's case in another regency disputes a payment of this one. With this copy, reconciling reads one regency.
create table temuan_pindah (
  perkara_id uuid not null,
  pemilik_id uuid not null,    -- the family or person that was reported as paid
  waktu timestamptz not null,
  tenggat timestamptz not null,
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  periode text not null check (periode ~ '^[0-9]{4}-[0-9]{2}$'),
  kode_kabkota_tujuan text not null,  -- where the case is
  kode_kabkota text not null,
  primary key (perkara_id, kode_kabkota)
);
select sebar('temuan_pindah', 'kode_kabkota');
create index temuan_pindah_program on temuan_pindah (kode_kabkota, program);
alter table temuan_pindah enable row level security;
create policy lingkup on temuan_pindah using (dalam_lingkup(kode_kabkota, null) and likely(peran_sesi() = 'sistem'));
grant select on temuan_pindah to setara_petugas, setara_nasional, setara_pekerja;
grant insert, delete on temuan_pindah to setara_pekerja;

-- The regency that has the disputed payment, if it is another one.
alter table perubahan add column kode_kabkota_asal text;
grant update (kode_kabkota_asal) on perubahan to setara_pekerja;
