-- The ministry has no administrator, so its officers see each other's stored files whose aid is held, to hand them over.
alter policy lingkup on impor using (likely(dalam_lingkup(kode_kabkota, null)
  and (petugas_id = petugas_sesi() or peran_sesi() = 'sistem'
    or peran_sesi() = 'admin_kabkota' and starts_with(kode_wilayah, kode_kabkota)
    or peran_sesi() = 'pusdatin' and (terdaftar_sejak is not null
      or peran = 'pusdatin' and selesai_at is not null and susunan ? 'ditahan'))));
