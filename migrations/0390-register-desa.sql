-- squawk-ignore-file ban-drop-constraint
-- A village's own register: the social office is one more party that is not on the installation.
alter table installation add column kode_desa text;
alter table installation add constraint installation_desa
  check (kode_desa ~ '^[0-9]{10}$' and left(kode_desa, 4) = kode_wilayah) not valid;

alter table pihak_luar drop constraint pihak_luar_pihak_check;
alter table pihak_luar add constraint pihak_luar_pihak_check
  check (pihak in ('kementerian', 'dukcapil', 'perguruan_tinggi', 'bpjs', 'camat', 'bupati', 'dinas')) not valid;

-- The day on which the village typed the proposal into SIKS-NG.
alter table usulan add column diketik_pada date;
grant update (diketik_pada) on usulan to setara_petugas;
