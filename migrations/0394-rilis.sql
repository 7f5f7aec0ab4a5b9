-- Each release that has served this register. Once one has been healthy for an hour, older ones refuse the register.
-- Only the owner reads and writes it. On a cluster it stays on the coordinator.
create table rilis (
  versi text not null,
  migrasi text not null,                 -- its newest migration
  mulai timestamptz not null default now(),
  menit_sehat integer not null default 0,
  dihitung timestamptz not null default now(),
  primary key (versi, migrasi)
);

-- Version 0.9.1 and earlier named the regency of a month's correction `kode_kabkota`.
update usul_tindakan set isi = jsonb_set(isi - 'kode_kabkota', '{kabkota_daftar}', isi -> 'kode_kabkota')
where tindakan = 'correctMonth' and diambil_pada is null and isi ? 'kode_kabkota';

-- Nothing runs this job any more. A new register has no queue yet.
do $$ begin
  if to_regclass('graphile_worker._private_jobs') is not null then
    delete from graphile_worker._private_jobs
    where task_id in (select id from graphile_worker._private_tasks where identifier = 'pembayaran.cermin');
  end if;
end $$;
