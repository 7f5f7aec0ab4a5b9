-- Indicators are perturbed by cell keys (docs/reference/indicators.md): a published count is 13, 17, 21 and so on, and a whole may be
-- the sum of two. Earlier months keep their tens. Every stored row passed the stricter checks, so none is scanned.
-- squawk-ignore-file ban-drop-constraint
alter table indikator drop constraint indikator_puluhan;
alter table indikator add constraint indikator_puluhan check (bagian between 0 and dari and (bagian % 10 = 0 and dari % 10 = 0
  or (bagian = 0 or bagian >= 10 and bagian % 4 = 1) and (dari = bagian or dari - bagian >= 10 and (dari - bagian) % 4 = 1))) not valid;
alter table corong_berjalan drop constraint corong_berjalan_puluhan;
alter table corong_berjalan add constraint corong_berjalan_puluhan check (bagian between 0 and dari and (bagian % 10 = 0 and dari % 10 = 0
  or (bagian = 0 or bagian >= 10 and bagian % 4 = 1) and (dari = bagian or dari - bagian >= 10 and (dari - bagian) % 4 = 1))) not valid;

-- A month has figures by group too.
alter table indikator drop constraint indikator_kelompok;
