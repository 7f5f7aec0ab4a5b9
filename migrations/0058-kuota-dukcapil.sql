-- The calls that all processes have made to a service on one day (WIB), and how many the service itself allows.
alter table sambungan
  add column hari date,
  add column dipakai integer not null default 0,
  add column batas integer;               -- null: it has not said so today
