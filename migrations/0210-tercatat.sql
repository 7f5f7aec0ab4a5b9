-- A list of recorded aid reads two rounds of the ledger: its month's, and one of the month before. Their numbers are added
-- before a row leaves, so also for a download that breaks off. Null: not downloaded yet, or only from an earlier release.
alter table penerima_berkas add column putaran integer[];
create policy dibukukan on penerima_berkas for update to setara_pekerja using (tercatat and peran_sesi() = 'sistem');
grant update (putaran) on penerima_berkas to setara_pekerja;

alter table penerima_unduhan add column urutan integer;  -- the round of recorded aid that it sent
