-- The announced days of payment that the notice's letter has stated, until another letter corrects them.
alter table kabar add column jadwal_dicetak uuid[];
create index if not exists kabar_jadwal_dicetak on kabar (kode_kabkota) where jadwal_dicetak is not null;
grant update (jadwal_dicetak) on kabar to setara_petugas, setara_pekerja;

-- An earlier release has no words for that correction either.
alter policy baca on kabar using (
  dalam_lingkup(kode_kabkota, kode_desa) and (pembawa = 'desa' or peran_sesi() not in ('operator_desa', 'camat'))
  and likely(current_setting('app.susulan', true) = 'ya'
    or kode !~ '^(kuasa|penahanan|nilai)[.]' and not starts_with(coalesce(alasan, ''), 'nilai.'))
  and likely(current_setting('app.kabar_anggaran', true) = 'ya' or not starts_with(kode, 'anggaran.'))
  and likely(current_setting('app.kabar_aduan', true) = 'ya' or kode !~ '^(aduan|jadwal)[.]')
  and segel_tampak(segel));
