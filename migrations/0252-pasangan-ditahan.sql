-- The record that a file of proposals has made although it may be the other one. It gets no aid until the pair is judged.
alter table pasangan add column ditahan_id uuid;
alter table pasangan add constraint pasangan_ditahan check (ditahan_id in (individu_id, individu_id_lain)) not valid;
create index pasangan_menahan on pasangan (kode_kabkota) where ditahan_id is not null;
grant update (ditahan_id) on pasangan to setara_pekerja;
