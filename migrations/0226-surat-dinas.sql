-- squawk-ignore-file require-concurrent-index-creation
-- The social office prints the letter that states a decision. Its print is noted apart from the village's, so that the
-- village's own letter, which has no result, does not replace it.
alter table kabar add column cetakan_dinas_id uuid;
alter table kabar add column dicetak_dinas timestamptz;
grant update (cetakan_dinas_id, dicetak_dinas) on kabar to setara_petugas;

create index kabar_dinas on kabar (kode_kabkota, dicetak_dinas, created_at) where kanal = 'surat' and pembawa = 'desa';
