-- The numbers of the rows that asked for secrecy, which a village's own register has taken out of the file.
alter table impor add column baris_rahasia integer[];
grant update (baris_rahasia) on impor to setara_petugas, setara_nasional, setara_pekerja;
