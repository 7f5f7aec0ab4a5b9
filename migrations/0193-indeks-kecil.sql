-- Jobs and pages look for a few rare rows, and read whole tables to find none.
create index if not exists individu_pindah on individu (kode_kabkota) where pindah_id is not null;
create index if not exists individu_batal on individu (kode_kabkota) where batal_id is not null;
create index if not exists individu_belum_dihapus on individu (kode_kabkota)
  where nama_norm is null and tanggal_lahir is null and dihapus_pada is null;
create index if not exists individu_baru on individu using brin (created_at) with (autosummarize = on);
create index if not exists anggota_keluarga_segel on anggota_keluarga (kode_kabkota) where segel > 0;
create index if not exists perkara_segel on perkara (kode_kabkota) where segel > 0;
create index if not exists peristiwa_syarat on peristiwa (kode_kabkota) where syarat in ('sekali', 'ulang');
