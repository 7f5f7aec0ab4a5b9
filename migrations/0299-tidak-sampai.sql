-- The reported payment of which a case says that it did not arrive, and whether its finding is the work that waits.
alter table perubahan add column program text;
alter table perubahan add column periode text;
alter table perubahan add column pemilik_id uuid;
alter table perubahan add column menunggu_temuan boolean not null default false;
create index if not exists perubahan_aduan on perubahan (kode_kabkota) where pemilik_id is not null;
grant update (program, periode, pemilik_id, menunggu_temuan) on perubahan to setara_pekerja;

-- A complaint never goes to whoever recorded the payment. Cash has no file that would name them.
alter table pembayaran_kiriman add column pencatat_id uuid;
-- False: her scorecard promised that only the head of the office would read it.
alter table penilaian add column boleh_dialihkan boolean not null default false;

-- An earlier release has no words for the answer to a complaint.
alter policy baca on kabar using (
  dalam_lingkup(kode_kabkota, kode_desa) and (pembawa = 'desa' or peran_sesi() not in ('operator_desa', 'camat'))
  and likely(current_setting('app.susulan', true) = 'ya'
    or kode !~ '^(kuasa|penahanan|nilai)[.]' and not starts_with(coalesce(alasan, ''), 'nilai.'))
  and likely(current_setting('app.kabar_anggaran', true) = 'ya' or not starts_with(kode, 'anggaran.'))
  and likely(current_setting('app.kabar_aduan', true) = 'ya' or not starts_with(kode, 'aduan.'))
  and segel_tampak(segel));
