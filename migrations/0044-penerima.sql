-- What the ministry answered on paper: facts that name their record, the taking back of a record, and the cases of those whom
-- it stopped. The changed checks allow more than the old ones, and the new column is empty in every stored row.
-- squawk-ignore-file ban-drop-constraint, constraint-missing-not-valid

alter table kepesertaan add column pencatatan_id uuid; -- null: not from a recorded answer
alter table kepesertaan add constraint kepesertaan_pencatatan foreign key (pencatatan_id, kode_kabkota)
  references pencatatan (pencatatan_id, kode_kabkota) not valid;
-- A recorded fact stands above our own list, so only who carries out a record writes one.
create policy tercatat on kepesertaan as restrictive for insert with check (
  pencatatan_id is null or peran_sesi() = 'kepala_opd' or peran_sesi() = 'sistem' and current_user = 'setara_pekerja');

-- A record that was wrong. Its facts stay as history and count for nothing.
create table pencatatan_batal (
  pencatatan_id uuid not null,
  pembatal_id uuid not null,             -- the record of the taking back
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (pencatatan_id, kode_kabkota),
  constraint batal_lain check (pembatal_id <> pencatatan_id),
  constraint batal_pencatatan foreign key (pencatatan_id, kode_kabkota) references pencatatan (pencatatan_id, kode_kabkota),
  constraint batal_pembatal foreign key (pembatal_id, kode_kabkota) references pencatatan (pencatatan_id, kode_kabkota)
);
select sebar('pencatatan_batal', 'kode_kabkota');
alter table pencatatan_batal enable row level security;
create policy baca on pencatatan_batal for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on pencatatan_batal for insert with check (dalam_lingkup(kode_kabkota, null) and baru_saja(waktu)
  and (peran_sesi() = 'kepala_opd' or peran_sesi() = 'sistem' and current_user = 'setara_pekerja'));
grant select on pencatatan_batal to setara_petugas, setara_nasional, setara_pekerja;
grant insert on pencatatan_batal to setara_petugas, setara_pekerja;

-- A stop by the ministry is a case of eligibility that nobody here examines: it is never open, so it stands in no letter.
alter table kelayakan drop constraint kelayakan_sumber_kelayakan_check;
alter table kelayakan add constraint kelayakan_sumber_kelayakan_check check (sumber_kelayakan in (
  'sanggahan', 'lapangan', 'catatan_lain', 'aturan', 'sementara', 'keinginan_sendiri', 'kementerian')) not valid;
alter table kelayakan drop constraint kelayakan_program_check;
alter table kelayakan add constraint kelayakan_program_check check (
  program ~ '^[A-Z][A-Z0-9_]{1,23}$' and (program <> 'PBI' or sumber_kelayakan = 'kementerian')) not valid;
alter table kelayakan add constraint kelayakan_dihentikan check (sumber_kelayakan <> 'kementerian' or not terbuka) not valid;

-- 'batal': it was no longer true before it left.
alter table kabar drop constraint kabar_status_check;
alter table kabar add constraint kabar_status_check check (status in ('antre', 'terkirim', 'sampai', 'batal')) not valid;
