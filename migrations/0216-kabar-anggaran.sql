-- An earlier release can't word the notices about programmes made by form, so after a rollback they wait for the next upgrade.
-- It does not set `app.kabar_anggaran`.
alter policy baca on kabar using (
  dalam_lingkup(kode_kabkota, kode_desa) and (pembawa = 'desa' or peran_sesi() not in ('operator_desa', 'camat'))
  and likely(current_setting('app.susulan', true) = 'ya'
    or kode !~ '^(kuasa|penahanan|nilai)[.]' and not starts_with(coalesce(alasan, ''), 'nilai.'))
  and likely(current_setting('app.kabar_anggaran', true) = 'ya' or not starts_with(kode, 'anggaran.')));
select pasang_segel('kabar');

-- Keyed signature of the round's due date.
alter table anggaran_tahap add column tanda uuid;
