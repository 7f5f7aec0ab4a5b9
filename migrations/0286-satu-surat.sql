-- squawk-ignore-file require-concurrent-index-creation
-- A decision has one letter, the social office's. src/core/kabar/paper.ts has the rules.

-- a letter follows its SMS
alter table kabar add column menyusul boolean not null default false;
-- when the social office printed it for the village, whose days to deliver it start then
alter table kabar add column dikirim_desa timestamptz;
-- when she read the reason on her page, after a letter that had none
alter table kabar add column dibaca_pada timestamptz;
-- it is old and needs no letter of the social office, so the search for those skips it
alter table kabar add column usang boolean not null default false;
grant update (menyusul, dikirim_desa) on kabar to setara_petugas;
grant update (dibaca_pada) on kabar to setara_petugas, setara_nasional, setara_pekerja;
grant update (usang) on kabar to setara_pekerja;

create index kabar_tumpukan on kabar (kode_kabkota, created_at)
  where pembawa = 'desa' and kanal <> 'halaman' and kode not like 'pembayaran.%' and dicetak_dinas is null and not usang;
create index kabar_kertas on kabar (kode_kabkota) where status = 'terkirim' and kanal = 'sms' and menyusul;
