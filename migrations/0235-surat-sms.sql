-- squawk-ignore-file require-concurrent-index-creation, require-concurrent-index-deletion
-- A decision that went by SMS gets the office's letter too. News of payments, which is most of what goes by SMS, gets none.
create index kabar_keputusan on kabar (kode_kabkota, dicetak_dinas, created_at)
  where pembawa = 'desa' and kanal <> 'halaman' and kode not like 'pembayaran.%';
drop index kabar_dinas;
