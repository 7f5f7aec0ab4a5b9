-- Ids of the e-mails and replies that a service has taken, so that a job's retry does not send them again. On a cluster
-- it stays on the coordinator, as the queue does.
create table pesan_terkirim (
  pesan_id uuid primary key,
  waktu timestamptz not null default jam()
);
alter table pesan_terkirim enable row level security;
create policy pekerja on pesan_terkirim to setara_pekerja using (true);
grant select, insert on pesan_terkirim to setara_pekerja;

-- Deletes rows that nothing reads any more. The caller chooses none of them, so it can't unlock a ticket.
create function hapus_sisa() returns void language plpgsql security definer set search_path = pg_catalog, public as $$
declare kini timestamptz := public.jam();
begin
  delete from public.pesan_terkirim where waktu < kini - interval '7 days';
  delete from public.pendamping_sesi where mulai < kini - interval '1 day';
  delete from public.tiket_gagal where terakhir < kini - interval '1 day';
  -- The queue takes the key from a scheduled run that the next one overtakes, and keeps it for ever if it then fails.
  delete from graphile_worker._private_jobs
  where payload -> '_cron' is not null and key is null and attempts >= max_attempts and locked_at is null
    and run_at < now() - interval '1 day';
end $$;
revoke execute on function hapus_sisa() from public;
grant execute on function hapus_sisa() to setara_pekerja;
