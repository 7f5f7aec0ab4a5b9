-- Why a family gets a village's BLT, under the payee's key, because it may tell of an illness. Null: not recorded.
alter table anggaran_nama add column kriteria_enc bytea;
