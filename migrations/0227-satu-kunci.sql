alter table tiket add column lewat text, add column kunci text;
alter table tiket add constraint tiket_lewat check (lewat in ('langsung', 'telepon', 'desa')) not valid;
comment on column tiket.lewat is 'How the PIN reached its holder, which decides what it opens. Null for an older ticket: its history tells.';
comment on column tiket.kunci is 'The ticket that also opens this case: the one on a family''s receipt, or the one that a report was sent with.';
create index tiket_kunci on tiket (kunci) where kunci is not null;
create index tiket_asal on tiket (asal_id) where asal_id is not null;
grant update (lewat, kunci) on tiket to setara_petugas, setara_nasional, setara_pekerja;
