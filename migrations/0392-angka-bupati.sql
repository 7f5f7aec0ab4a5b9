-- The regent reads the villages' totals, which say nothing about health. Open proposals include those that go past the
-- village, so a village does not read their total.
alter policy lingkup on jumlah_daftar using (
  dalam_lingkup(kode_kabkota, kode_wilayah)
  and likely(peran_sesi() in ('sistem', 'kepala_opd', 'verifikator', 'pusdatin')
    or peran_sesi() = 'penandatangan' and kode_wilayah <> kode_kabkota
    or peran_sesi() = 'operator_desa' and kode_wilayah <> kode_kabkota and daftar <> 'menunggu'));
