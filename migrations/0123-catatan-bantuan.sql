-- What one officer, a file or a partner says about aid is a note. It counts once a second human has confirmed it.
-- The new columns of kepesertaan are empty in every stored row, and the changed check allows more than the old one.
-- squawk-ignore-file ban-drop-constraint, constraint-missing-not-valid, adding-field-with-default

-- What one sender said in one transaction. Its facts are the rows of kepesertaan that name it.
create table catatan_bantuan (
  catatan_id uuid not null,
  -- 'penerima', 'identitas': no facts, but a change in the register that would pay somebody else; 'lama': all earlier facts
  jenis text not null check (jenis in ('petugas', 'impor', 'pembayaran', 'bpjs', 'penerima', 'identitas', 'lama')),
  bundel_id uuid not null,               -- what is decided together: a file, a family, or somebody without one
  keluarga_id uuid,                      -- 'penerima': the family
  individu_id uuid,                      -- 'penerima': who is paid for it meanwhile; others: whom it is about
  versi integer,                         -- 'identitas': the version of their facts whose name and NIK lists show meanwhile
  pencatat_id uuid not null,             -- an officer or a partner; 'lama': all zeros
  peran_pencatat text not null,
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (catatan_id, kode_kabkota),
  constraint catatan_bantuan_utuh check ((jenis = 'penerima') = (keluarga_id is not null)
    and (jenis = 'identitas') = (versi is not null) and (jenis in ('petugas', 'penerima', 'identitas')) = (individu_id is not null)),
  constraint catatan_bantuan_diakui check (jenis in ('penerima', 'identitas') or diakui_sesi()),
  constraint catatan_bantuan_isi unique (catatan_id, pencatat_id, waktu, kode_kabkota),
  constraint catatan_bantuan_asal unique (catatan_id, jenis, bundel_id, pencatat_id, peran_pencatat, kode_kabkota)
);
select sebar('catatan_bantuan', 'kode_kabkota');
create index catatan_bantuan_keluarga on catatan_bantuan (keluarga_id) where keluarga_id is not null;
create index catatan_bantuan_individu on catatan_bantuan (individu_id) where individu_id is not null;
create index catatan_bantuan_bundel on catatan_bantuan (bundel_id);

-- A register that one officer of the ministry sent and another let be stored. Each regency's notes refer to it.
create table impor_berdua (
  impor_id uuid primary key,
  pengirim_id uuid not null,
  penyetuju_id uuid not null,
  constraint impor_berdua_dua_orang check (penyetuju_id <> pengirim_id and diakui_sesi()),
  constraint impor_berdua_siapa unique (impor_id, pengirim_id, penyetuju_id)
);
select sebar('impor_berdua');
alter table impor_berdua enable row level security;
create policy baca on impor_berdua for select using (true);
create policy buat on impor_berdua for insert with check (penyetuju_id = petugas_sesi() and peran_sesi() = 'pusdatin');
grant select, insert on impor_berdua to setara_nasional;

-- The second human's word about a note. A refused change of who is paid may be confirmed later, with the next change.
create table catatan_putusan (
  catatan_id uuid not null,
  diterima boolean not null,
  putusan_id uuid not null,              -- of the act, which decides many notes
  jenis text not null,
  bundel_id uuid not null,
  pencatat_id uuid not null,
  peran_pencatat text not null,
  pemutus_id uuid not null,
  peran_pemutus text not null,
  impor_id uuid,                         -- set when the second human is the one of impor_berdua
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (catatan_id, diterima, kode_kabkota),
  constraint catatan_dua_orang check (pemutus_id <> pencatat_id),
  constraint catatan_putusan_diakui check (diakui_sesi()),
  constraint catatan_putusan_peran check (case when impor_id is null
    then peran_pemutus = 'kepala_opd' or peran_pemutus = 'verifikator' and peran_pencatat = 'kepala_opd'
    else impor_id = bundel_id and jenis = 'impor' and peran_pemutus = 'pusdatin' end),
  -- they count already, so a refusal would take people off by one hand
  constraint catatan_lama_tetap check (diterima or jenis <> 'lama')
);
select sebar('catatan_putusan', 'kode_kabkota');
alter table catatan_putusan add constraint catatan_putusan_catatan
  foreign key (catatan_id, jenis, bundel_id, pencatat_id, peran_pencatat, kode_kabkota)
  references catatan_bantuan (catatan_id, jenis, bundel_id, pencatat_id, peran_pencatat, kode_kabkota);
alter table catatan_putusan add constraint catatan_putusan_impor foreign key (impor_id, pencatat_id, pemutus_id)
  references impor_berdua (impor_id, pengirim_id, penyetuju_id);
create index catatan_putusan_waktu on catatan_putusan (kode_kabkota, waktu);
alter table catatan_putusan enable row level security;
create policy baca on catatan_putusan for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on catatan_putusan for insert with check (dalam_lingkup(kode_kabkota, null) and baru_saja(waktu)
  and peran_pemutus = peran_sesi() and petugas_sesi() = case when impor_id is null then pemutus_id else pencatat_id end);
grant select on catatan_putusan to setara_petugas, setara_nasional, setara_pekerja;
grant insert on catatan_putusan to setara_petugas, setara_nasional;

-- Why a fact counts, besides `pencatatan_id`. A row with none of these counts for nothing.
alter table kepesertaan add column warisan boolean not null default true; -- stored before this migration
alter table kepesertaan alter column warisan set default false;
alter table kepesertaan add column catatan_id uuid;   -- a note: it counts while catatan_putusan confirms it
alter table kepesertaan add column pencatat_id uuid;
alter table kepesertaan add column pindah_id uuid;    -- brought along in a move that both regencies agreed on
alter table kepesertaan add column dasar_id uuid;     -- a case's step: BPJS's answer to it, or a granted appeal
alter table kepesertaan add column dasar_urutan integer;
alter table kepesertaan add column dasar_ke text;
alter table kepesertaan add constraint kepesertaan_dasar check (
  num_nonnulls(pencatatan_id, catatan_id, pindah_id, dasar_id) <= 1
  and num_nulls(catatan_id, pencatat_id) in (0, 2) and (pencatat_id is null or petugas_id is null or pencatat_id = petugas_id)
  and num_nulls(dasar_id, dasar_urutan, dasar_ke) in (0, 3)
  and (dasar_ke is null or dasar_ke = 'dicatat_lagi' or dasar_ke in ('aktif', 'nonaktif') and program = 'PBI')) not valid;
-- with the time, so that no fact joins a note later
alter table kepesertaan add constraint kepesertaan_catatan foreign key (catatan_id, pencatat_id, created_at, kode_kabkota)
  references catatan_bantuan (catatan_id, pencatat_id, waktu, kode_kabkota) not valid;
alter table kepesertaan add constraint kepesertaan_pindah foreign key (pindah_id, kode_kabkota)
  references pindah (pindah_id, kode_kabkota) not valid;
alter table kepesertaan add constraint kepesertaan_langkah foreign key (dasar_id, dasar_urutan, dasar_ke, kode_kabkota)
  references peristiwa (perkara_id, urutan, ke, kode_kabkota) not valid;
alter policy buat on kepesertaan with check (
  dalam_lingkup(kode_kabkota, null) and petugas_id is not distinct from petugas_sesi() and baru_saja(created_at)
  and dalam_program(program) and not warisan
  and (num_nonnulls(pencatatan_id, pindah_id, dasar_id) = 0
    or peran_sesi() = 'kepala_opd' and pindah_id is null or peran_sesi() = 'sistem' and current_user = 'setara_pekerja'));

-- A confirmed note may end health insurance that only a note had told of.
alter table kelayakan drop constraint kelayakan_program_check;
alter table kelayakan add constraint kelayakan_program_check check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'
  and (program <> 'PBI' or sumber_kelayakan = 'kementerian' or sumber_kelayakan = 'catatan_lain' and not terbuka)) not valid;
