-- squawk-ignore-file require-concurrent-index-creation
-- The marks that only the case team reads are few, and its home page counts them.
create index anomali_tim on anomali (kode_kabkota) where segel = 2 and status = 'terbuka';
