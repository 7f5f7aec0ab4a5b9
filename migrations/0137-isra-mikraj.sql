-- The calendar library calls 27 Rajab "Maulid". These are that day in every year that can have been computed so far.
update hari_libur set nama = 'Isra Mikraj Nabi Muhammad'
where petugas_id is null and nama = 'Maulid Nabi Muhammad' and tanggal in ('2022-02-28', '2023-02-18', '2024-02-08',
  '2025-01-27', '2026-01-16', '2027-01-05', '2027-12-25', '2028-12-14', '2029-12-03', '2030-11-23');
