-- A record of an outside party's step on one case, and what the head does where the ministry is not on the installation.
-- The changed keys and checks hold for every stored row, and usul_tindakan is small.
-- squawk-ignore-file ban-drop-constraint, constraint-missing-not-valid, disallowed-unique-constraint, adding-field-with-default, require-concurrent-index-creation, adding-foreign-key-constraint

-- What a verifikator prepared for one case. It may tell about a person, so it is encrypted with the key of the case's texts.
alter table usul_tindakan add column perkara_id uuid;
alter table usul_tindakan add column urutan integer; -- the last step of the case when it was prepared
alter table usul_tindakan add column isi_enc bytea;
alter table usul_tindakan add constraint usul_perkara_utuh check (
  num_nonnulls(perkara_id, urutan, isi_enc) in (0, 3) and (perkara_id is null or isi = '{}' and peran = 'verifikator'));
create unique index usul_perkara_satu on usul_tindakan (perkara_id, urutan, kode_kabkota)
  where perkara_id is not null and diambil_pada is null;
create index usul_perkara on usul_tindakan (perkara_id) where perkara_id is not null;
-- Only the two officers' roles learn that a case has such a record.
alter policy baca on usul_tindakan using (
  (dalam_lingkup(kode_kabkota, null) or kode_kabkota = '0000')
  and (perkara_id is null or peran_sesi() in ('verifikator', 'kepala_opd', 'sistem')));

-- The step that a record is for: '<case>/<its number>', or '' when it is not about one case. Null once it is refused, so
-- that no record can refer to it. The keys hand it on to the step, which must be that very one.
alter table usul_tindakan add column untuk text generated always as (
  case when sebab_penolakan is null then coalesce(perkara_id::text || '/' || (urutan + 1)::text, '') end) stored;
alter table usul_tindakan add constraint usul_untuk unique (usul_id, untuk, kode_kabkota);
alter table pencatatan add column untuk text not null default '';
alter table pencatatan add constraint pencatatan_untuk foreign key (pencatatan_id, untuk, kode_kabkota)
  references usul_tindakan (usul_id, untuk, kode_kabkota);
alter table pencatatan add constraint pencatatan_langkah unique (pencatatan_id, pihak, untuk, kode_kabkota);
alter table peristiwa add column untuk text not null default '';
alter table peristiwa drop constraint peristiwa_pencatatan;
alter table peristiwa add constraint peristiwa_pencatatan foreign key (pencatatan_id, kelas, untuk, kode_kabkota)
  references pencatatan (pencatatan_id, pihak, untuk, kode_kabkota) not valid;
alter table peristiwa add constraint peristiwa_disiapkan check (
  untuk = '' or not starts_with(untuk, perkara_id::text) or untuk = perkara_id::text || '/' || urutan::text) not valid;
