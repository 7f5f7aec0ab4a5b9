-- An open complaint keeps the name of somebody who is erased. Nobody knows that name later, so the erasure stores the
-- text without it here, bound to the cell of `isi_enc`, which it replaces when the complaint has ended.
alter table pengaduan add column isi_akhir_enc bytea;
grant update (isi_akhir_enc) on pengaduan to setara_pekerja;
