-- What somebody has asked about the handover of her aid. Only two officers change it (kuasa).

-- The entry has a need that bears on the handover, so that lists and work decrypt few entries. It does not say which.
alter table akomodasi add column soal_kuasa boolean not null default false;
create index akomodasi_kuasa on akomodasi (kode_kabkota, individu_id) where soal_kuasa;

-- A request from her page. 'dihentikan': her own key has stopped a collector, whom no list names from then on.
alter table perubahan add column cara_diminta text, add column kuasa_semula uuid;  -- the row of kuasa that held then
alter table perubahan add constraint perubahan_cara
  check (cara_diminta in ('diantar', 'diambilkan', 'sendiri', 'dihentikan')) not valid;
create index perubahan_kuasa on perubahan (kode_kabkota, kuasa_semula) where cara_diminta is not null;
grant update (cara_diminta, kuasa_semula) on perubahan to setara_petugas;
