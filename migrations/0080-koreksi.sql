-- squawk-ignore-file ban-drop-constraint
-- A step can be taken back by a new step, `takeBackStep`. Both stay, and neither counts any more.

-- What a step replaced and no earlier step tells: the due date, and that the case was about nobody known.
alter table peristiwa add column tenggat_sebelum timestamptz;
alter table peristiwa add column mengenali boolean;

-- The earlier step whose status this step restores. So a take-back can't lead where the case has never been.
alter table peristiwa add column urutan_pulih integer;
alter table peristiwa add constraint peristiwa_pulih foreign key (perkara_id, urutan_pulih, ke, kode_kabkota)
  references peristiwa (perkara_id, urutan, ke, kode_kabkota) not valid;
alter table peristiwa add constraint peristiwa_ditarik check (
  (urutan_pulih is not null) = (tindakan = 'takeBackStep' or syarat = 'pulih') and urutan_pulih < urutan) not valid;

-- After a take-back, `pulih` stands for `kembali`, whose key counts two steps back, and `ulang` for a step that is `sekali` and was
-- taken back.
alter table alur drop constraint alur_syarat_check;
alter table alur add constraint alur_syarat_check check (
  syarat in ('', 'sekali', 'kembali', 'desa_lain', 'pulih', 'ulang') or starts_with(syarat, 'tanpa_')) not valid;

-- An officer may withdraw their own initials; the audit trail keeps both. Initials that a step has used are held by its key.
create policy tarik on paraf for delete using (dalam_lingkup(kode_kabkota, kode_desa) and petugas_id = petugas_sesi());
grant delete on paraf to setara_petugas, setara_nasional;

-- The take-backs that wait for their second officer.
create index if not exists paraf_penarikan on paraf (kode_kabkota) where tindakan = 'takeBackStep';
