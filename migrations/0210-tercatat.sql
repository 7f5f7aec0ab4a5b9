-- A list of recorded aid reads two rounds of the ledger: its month's, and one of the month before. Their numbers are added
-- before a row leaves, so also for a download that breaks off. Null: not downloaded yet, or only from an earlier release.
alter table penerima_berkas add column putaran integer[];
create policy dibukukan on penerima_berkas for update to setara_pekerja using (tercatat and peran_sesi() = 'sistem');
grant update (putaran) on penerima_berkas to setara_pekerja;

alter table penerima_unduhan add column urutan integer;  -- the round of recorded aid that it sent

-- Recorded aid that a life event has passed on. The other holder: where `ikut` came from, or where `berhenti` went.
alter table kepesertaan add column alih_id uuid;
alter table kepesertaan add column pencatatan_asal uuid;  -- the answer that it rests on, perhaps of another regency
create index kepesertaan_alih on kepesertaan (alih_id) where alih_id is not null;
create index kepesertaan_pencatatan_asal on kepesertaan (pencatatan_asal) where pencatatan_asal is not null;
-- Two humans have decided the event, so such a fact counts without a note (`warisan`), in an earlier release too.
create policy beralih on kepesertaan for insert to setara_pekerja with check (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem' and baru_saja(created_at)
  and warisan and sumber in ('beralih', 'jawaban_beralih'));
