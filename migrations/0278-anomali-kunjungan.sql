-- A field officer asks about a family's faulty entries while she is there.
create policy pengunjung_baca on anomali_individu for select to setara_petugas
  using (likely(peran_sesi() = 'petugas_lapangan' and dalam_lingkup(kode_kabkota, kode_desa) and segel_tampak(segel)));
