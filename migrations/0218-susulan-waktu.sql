-- When two officers decided a failure. A payment that is reported after "paid in another way" is a second one.
alter table pembayaran add column diputus_pada timestamptz;
grant update (diputus_pada) on pembayaran to setara_petugas;
