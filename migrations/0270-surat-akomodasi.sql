-- squawk-ignore-file require-concurrent-index-creation
-- How a letter in its reader's own form travels; null for an ordinary one. The needs themselves stay encrypted:
-- src/core/penduduk/akomodasi/letter-form.ts says what each value means.
alter table kabar add column antar text;
alter table kabar add constraint kabar_antar check (antar in ('desa', 'lisan', 'tertutup', 'dinas')) not valid;
grant update (antar, dicetak_pada, dicetak_dinas) on kabar to setara_petugas, setara_nasional, setara_pekerja;
create index kabar_kantor on kabar (kode_kabkota, created_at)
  where status = 'antre' and kanal = 'surat' and (pembawa = 'tim' or antar is not null);
create index kabar_menyusul on kabar (kode_kabkota) where status = 'terkirim' and kanal = 'sms' and antar is not null;
