-- A correction may wait for a visit and for a new rank.
alter table perubahan add column kunjungan_id uuid;     -- the visit that was sent for it
alter table perubahan add column desil_semula text; -- source and version of the rank when it was handed on
-- Earlier results about a family or another matter are an officer's words, not the register's.
alter table perubahan add column dibaca_kembali boolean not null default false;
grant update (kunjungan_id, desil_semula, dibaca_kembali) on perubahan to setara_petugas, setara_pekerja;
