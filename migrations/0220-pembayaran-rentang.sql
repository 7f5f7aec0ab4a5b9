-- Finds the reports that reach into later months, without reading a year of monthly ones.
create index if not exists pembayaran_rentang on pembayaran (program, kode_kabkota, periode, jumlah_bulan) where jumlah_bulan > 1;
