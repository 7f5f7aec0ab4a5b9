-- A programme's pages look for the few payment statuses that may call a payee dead or gone.
create index if not exists pembayaran_kabar on pembayaran (kode_kabkota) where keadaan in ('exclude_meninggal', 'lain');
