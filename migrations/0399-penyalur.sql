-- A new permission that shows amounts says whether its partner pays. Stored ones without the answer stay.
create policy dijawab on mitra_izin as restrictive for insert
  with check (coalesce(membayar, '') in ('ya', 'tidak') or not 'bantuan' = any (kolom));

-- The download ended its receiver's rows of sealed payees. False: an earlier release's list of changes left them standing.
alter table penerima_unduhan add column mengakhiri boolean not null default false;

-- Payments of the order's period had been reported up to this time when it was made. Its rows ask only for the rest.
alter table perintah add column dilaporkan timestamptz;
