-- A program's refusal of somebody whose needs no meeting has met waits in usul_tindakan, under the noun 'ditunda'.
-- The changed checks hold for every stored row.
-- squawk-ignore-file ban-drop-constraint
alter table usul_tindakan drop constraint usul_perkara_utuh;
alter table usul_tindakan add constraint usul_perkara_utuh check (num_nonnulls(perkara_id, urutan, isi_enc) in (0, 3)
  and (perkara_id is null or isi = '{}' and (peran = 'verifikator' or sebab_penolakan is not null
    or noun = 'ditunda' and peran in ('kepala_opd', 'operator_desa')))) not valid;
-- A village's clerk records its meeting's decision also with an account that nobody has confirmed.
alter table usul_tindakan drop constraint usul_diakui;
alter table usul_tindakan add constraint usul_diakui check (sebab_penolakan is not null or diakui_sesi()
  or noun = 'ditunda' and perkara_id is not null and peran = 'operator_desa') not valid;
-- The field officer who meets her reads it, and a village its own.
alter policy baca on usul_tindakan using (likely(
  (dalam_lingkup(kode_kabkota, null) or kode_kabkota = '0000')
  and (perkara_id is null or peran_sesi() in ('verifikator', 'kepala_opd', 'sistem')
    or noun = 'ditunda' and peran_sesi() in ('petugas_lapangan', 'operator_desa'))
  and (peran_sesi() not in ('operator_desa', 'camat') or petugas_id = petugas_sesi()
    or peran = 'operator_desa' and dalam_lingkup(kode_kabkota, tugas))));

-- What somebody said on the telephone of a client who takes no voice calls. She herself counts as not reached.
alter table panggilan_balik add column hasil_telepon text;
alter table panggilan_balik add constraint panggilan_balik_telepon
  check (hasil_telepon in ('sesuai', 'tidak_sesuai')) not valid;
grant update (hasil_telepon) on panggilan_balik to setara_petugas;
