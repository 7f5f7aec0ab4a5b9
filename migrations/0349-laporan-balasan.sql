-- Joins an officer's reply to a delivery report that names only the carrier's id. Either may come first. On a cluster it
-- stays on the coordinator, as the requests do.
create table pesan_laporan (
  pesan_bi bytea primary key,  -- keyed hash of the carrier's id
  pertolongan_id uuid references pertolongan on delete cascade,
  peristiwa_id uuid,
  gagal_pada timestamptz,  -- when a failure was reported that no reply had claimed yet
  check ((pertolongan_id is null) = (peristiwa_id is null))
);
create index pesan_laporan_pertolongan on pesan_laporan (pertolongan_id);
alter table pesan_laporan enable row level security;
create policy sistem on pesan_laporan to setara_pekerja using (peran_sesi() = 'sistem');
grant select, insert, update, delete on pesan_laporan to setara_pekerja;

-- A request that opens again beside its sender's newer one needs a key of its own.
grant update (pengirim_bi) on pertolongan to setara_pekerja;
