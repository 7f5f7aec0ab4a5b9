-- Until then a listing's letter waits for the answer about the family's aid, so that both share an envelope.
alter table kabar add column ditunda_sampai timestamptz;
grant update (ditunda_sampai) on kabar to setara_pekerja;
