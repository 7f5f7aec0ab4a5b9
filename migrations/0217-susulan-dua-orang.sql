-- The head proposes whether a failed payment or an old debt is still owed, and a verifier's confirmation stores it.
alter policy putus on pembayaran
  using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'verifikator' and putusan_susulan = 'menunggu');
alter policy buat_lama on susulan with check (dalam_lingkup(kode_kabkota, null)
  and peran_sesi() = 'verifikator' and (sebab = 'gagal' or sebab in ('hidup', 'dipulihkan', 'dikabulkan', 'ulang') and not tambahan));
