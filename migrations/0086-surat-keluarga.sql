-- squawk-ignore-file ban-drop-constraint, require-concurrent-index-creation
-- Letters are printed by household, and a print's delivery is recorded at once. Notices stay rows of one person.

-- 'halaman': the notice goes neither by SMS nor on paper. What it says stands on the person's page.
alter table kabar drop constraint kabar_kanal_check;
alter table kabar add constraint kabar_kanal_check check (kanal in ('sms', 'surat', 'halaman')) not valid;

alter table kabar add column cetakan_id uuid;          -- the last print that had the notice
alter table kabar add column dicetak_pada timestamptz;
alter table kabar add column surat_id uuid;            -- the letter in which it was printed or handed over
alter table kabar add column diserahkan_id uuid;       -- the officer's act that recorded its delivery
grant update (cetakan_id, dicetak_pada, surat_id, diserahkan_id) on kabar to setara_petugas;

-- the order in which letters are taken for a print: those about a case first, village by village
create index kabar_giliran on kabar (kode_kabkota, (perkara_id is null), kode_desa, created_at)
  where status = 'antre' and kanal = 'surat';
create index kabar_cetakan on kabar (cetakan_id) where cetakan_id is not null;
create index kabar_dicetak on kabar (kode_kabkota, kode_desa)
  where status = 'antre' and kanal = 'surat' and cetakan_id is not null;
create index kabar_diserahkan on kabar (kode_kabkota, sampai_pada) where diserahkan_id is not null;

-- A delivery that an officer recorded by mistake is taken back, so that the time to answer starts later, never earlier.
-- Once a second officer's consent rests on the day, the keys setuju_diberitahu and pbi_setuju_diberitahu keep the row.
create policy hapus on diberitahu for delete using (
  dalam_lingkup(kode_kabkota, null) and perkara_tampak(perkara_id) and petugas_id is not null
  and peran_sesi() in ('operator_desa', 'petugas_lapangan', 'verifikator', 'kepala_opd'));
grant delete on diberitahu to setara_petugas;
