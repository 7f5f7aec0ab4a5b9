-- The changed check allows more than the old one, and the new columns have their default in every stored row.
-- squawk-ignore-file ban-drop-constraint

-- A village's laptop: the last moment that its clock showed without a jump, or that an officer has confirmed.
-- On a cluster it stays on the coordinator.
create table jam_laptop (
  single boolean primary key default true check (single),
  waktu timestamptz not null
);
grant select, insert, update on jam_laptop to setara_petugas, setara_pekerja;

-- How often a village's office was saved over a row that is dated in the future. It orders rows before `waktu` does.
alter table kantor add column ralat_jam integer not null default 0;
grant select (ralat_jam) on kantor to setara_publik;

-- A village has one head, who also notes things as a verifikator. There, and only there, the other verifikator decides those notes.
alter table catatan_putusan add column pihak_luar text;
alter table catatan_putusan add constraint catatan_putusan_desa
  foreign key (pihak_luar) references pihak_luar (pihak) not valid;
alter table catatan_putusan drop constraint catatan_putusan_peran;
alter table catatan_putusan add constraint catatan_putusan_peran check (case when impor_id is null
  then peran_pemutus = 'kepala_opd' or peran_pemutus = 'verifikator'
    and (peran_pencatat = 'kepala_opd' or peran_pencatat = 'verifikator' and pihak_luar is not distinct from 'dinas')
  else impor_id = bundel_id and jenis = 'impor' and peran_pemutus = 'pusdatin' end) not valid;
