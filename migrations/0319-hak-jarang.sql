-- Each download asks for the few places that have moved or ended, and read the regency's whole ledger to find them.
create index if not exists hak_berpindah on hak (kode_kabkota, program, periode) where sebab in ('datang', 'pindah');
create index if not exists hak_berakhir on hak (kode_kabkota, program, urutan) where not berjalan;
