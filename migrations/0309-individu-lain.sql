-- The few people who are protected, dead, gone or erased. Counting the office's letters reads only their rows.
create index if not exists individu_lain on individu (kode_kabkota, individu_id)
  where protection_level <> 'biasa' or status_hidup <> 'hidup' or dihapus_pada is not null;
