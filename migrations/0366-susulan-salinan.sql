-- The partners that have read an arrear's amount while a partner that may only be a reader had it. Each reads it once.
alter table susulan_keluar add column salinan_mitra uuid[];
grant update (salinan_mitra) on susulan_keluar to setara_pekerja;
