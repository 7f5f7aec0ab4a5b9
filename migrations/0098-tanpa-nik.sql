-- The home page counts the people without a NIK by village. Without this index it reads everybody in the regency.
create index if not exists individu_tanpa_nik on individu (kode_kabkota, kode_desa)
  where nomor_sementara is not null and nik_bi is null;
