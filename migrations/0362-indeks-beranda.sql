-- Each home page looks for missing NIKs and facts that hold up aid. The included columns are those that it and the row
-- policies read, so that it needs no row of the table.
create index if not exists individu_belum_nik on individu (kode_kabkota, kode_desa)
  include (individu_id, protection_level, status_hidup, digabung_ke)
  where nomor_sementara is not null and nik_bi is null;
-- squawk-ignore require-concurrent-index-deletion
drop index if exists individu_tanpa_nik;

create index if not exists anggota_keluarga_kepala on anggota_keluarga (keluarga_id, kode_kabkota)
  include (individu_id, segel) where sampai is null and hubungan_keluarga = 1;

-- Few of the lines that wait do so for a fact that the office can mend.
create index if not exists penetapan_butir_keliru on penetapan_butir (periode, kode_kabkota)
  where alasan in ('program.menunggu_nik', 'program.menunggu_hubungan', 'program.menunggu_tanggal_lahir');
