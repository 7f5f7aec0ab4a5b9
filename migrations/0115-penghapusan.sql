-- Erasure of a person (src/records/individu/erasure). Null for somebody without a key: the nightly job has to go over
-- them again, because an earlier version erased them, or a case that hangs on one of theirs was still open.
alter table individu add column dihapus_pada timestamptz;
grant update (dihapus_pada) on individu to setara_pekerja;

-- Erasure rewrites these columns of rows that are otherwise written once. Only the system may, and only in a
-- transaction that has declared itself an erasure.
create function menghapus() returns boolean language sql stable parallel safe
  return peran_sesi() = 'sistem' and current_setting('app.menghapus', true) = 'ya';

-- The commitment stays, so the public log does. An entry `audit.redact` names each entry that was rewritten.
create policy hapus_orang on audit for update to setara_pekerja using (menghapus() and subject_id is null)
  with check (menghapus() and strpos(isi, '[dihapus]') > 0);
grant update (isi) on audit to setara_pekerja;

create policy hapus_orang on usul_tindakan for update to setara_pekerja using (menghapus());
grant update (isi, sebab_penolakan, diambil_pada) on usul_tindakan to setara_pekerja;
create policy hapus_orang on pencatatan for update to setara_pekerja using (menghapus());
grant update (nomor) on pencatatan to setara_pekerja;
create policy hapus_orang on pindah for update to setara_pekerja using (menghapus());
grant update (individu_id, kode_kabkota_asal, kode_kabkota_tujuan, kode_desa, lembar_enc) on pindah to setara_pekerja;
create policy hapus_orang on persetujuan for update to setara_pekerja using (menghapus());
grant update (bukti_sidik, telepon_bi, alamat_bi, bukti_bi) on persetujuan to setara_pekerja;
create policy hapus_orang on pembayaran for update to setara_pekerja using (menghapus());
grant update (kata_pengirim) on pembayaran to setara_pekerja;
create policy hapus_orang on telaah for update to setara_pekerja using (menghapus());
grant update (catatan_enc) on telaah to setara_pekerja;
grant update (whatsapp_bi) on sms_tujuan to setara_pekerja;

-- Texts about something else, in which somebody may have named the person.
create policy hapus_orang on musyawarah for update to setara_pekerja using (menghapus());
grant update (beda_pendapat_enc) on musyawarah to setara_pekerja;
grant update (keterangan) on musyawarah_kelompok to setara_pekerja;
create policy hapus_orang on musyawarah_izin for update to setara_pekerja using (menghapus());
grant update (keterangan) on musyawarah_izin to setara_pekerja;
create policy hapus_orang on permintaan for update to setara_pekerja using (menghapus());
grant update (sebab) on permintaan to setara_pekerja;
create policy hapus_orang on permintaan_jawaban for update to setara_pekerja using (menghapus());
grant update (sebab) on permintaan_jawaban to setara_pekerja;
create policy hapus_orang on penetapan for update to setara_pekerja using (menghapus());
grant update (sebab) on penetapan to setara_pekerja;
grant update (sebab) on usul_daerah to setara_pekerja;
create policy hapus_orang on kelayakan_batas for update to setara_pekerja using (menghapus());
grant update (alasan) on kelayakan_batas to setara_pekerja;
grant update (sebab) on impor_tarik to setara_pekerja;
grant update (kontak_enc) on kelompok to setara_pekerja;
grant update (isi_enc, pembuat_bi) on sanggahan to setara_pekerja;
create policy hapus_orang on pengaduan for update to setara_pekerja using (menghapus());
grant update (isi_enc) on pengaduan to setara_pekerja;
create policy hapus_baca on tanggapan for select to setara_pekerja using (menghapus());
create policy hapus_orang on tanggapan for update to setara_pekerja using (menghapus());
grant select, update (isi_enc) on tanggapan to setara_pekerja;
grant update (saringan_enc) on mitra_langganan to setara_pekerja;
create policy hapus_orang on catatan for update to setara_pekerja using (menghapus());
grant update (isi_enc) on catatan to setara_pekerja;
create policy hapus_orang on verifikasi for update to setara_pekerja using (menghapus());
grant update (bukti_enc) on verifikasi to setara_pekerja;
create policy hapus_orang on peristiwa_penting for update to setara_pekerja using (menghapus());
grant update (isi_enc) on peristiwa_penting to setara_pekerja;
grant update (isi_enc) on keberatan to setara_pekerja;
grant update (isi_enc) on perubahan to setara_pekerja;
