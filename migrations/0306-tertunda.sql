-- The holders whose rows a download has held back, because a worker of the cluster was down. Empty: only arrears wait.
alter table penerima_unduhan add column tertunda uuid[];
create index if not exists penerima_unduhan_tertunda on penerima_unduhan (kode_kabkota) where tertunda is not null;
-- A query that every role runs joins it. The policy shows the ministry no row.
grant select on penerima_unduhan to setara_nasional;
