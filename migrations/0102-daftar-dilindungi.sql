-- Protected recipients are on no list that goes to a bank. The head takes a list of their own, so that they are paid
-- through their case team. Outside roles don't see that it was taken, or how long it was.
-- squawk-ignore ban-drop-constraint
alter table penerima_berkas drop constraint penerima_berkas_isi_daftar_check;
alter table penerima_berkas add constraint penerima_berkas_isi check (
  isi_daftar in ('semua', 'perubahan') or isi_daftar = 'dilindungi' and peran = 'kepala_opd') not valid;
alter policy baca on penerima_berkas using (
  dalam_lingkup(kode_kabkota, null) and (peran_sesi() <> 'mitra' or pengambil_id = mitra_sesi())
  and (isi_daftar <> 'dilindungi' or segel_tampak(2::smallint)));
-- The head's home page looks for protected recipients.
create index if not exists individu_tersegel on individu (kode_kabkota) where protection_level = 'tersegel';
