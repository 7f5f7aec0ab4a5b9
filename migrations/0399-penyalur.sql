-- A new permission that shows amounts says whether its partner pays. Stored ones without the answer stay.
alter policy buat on mitra_izin with check (
  petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu)
  and (current_user = 'setara_nasional' or peran = 'kepala_opd' and pihak_luar = 'kementerian')
  and (membayar in ('ya', 'tidak') or 'bantuan' <> all (kolom)));

-- The download ended its receiver's rows of sealed payees. False: an earlier release's list of changes left them standing.
alter table penerima_unduhan add column mengakhiri boolean not null default false;

-- Payments of the order's period had been reported up to this time when it was made. Its rows ask only for the rest.
alter table perintah add column dilaporkan timestamptz;
