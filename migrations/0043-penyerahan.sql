-- What a regency hands to a ministry that is not on this installation, and what it records from its decrees.
-- The changed checks and policies allow more than the old ones, and the new columns are empty in every stored row.
-- squawk-ignore-file ban-drop-constraint, constraint-missing-not-valid, adding-foreign-key-constraint

-- The answer of a sealed person, or of one on the special path: may their case leave this register? The newest counts.
create table izin_penyerahan (
  izin_id uuid not null,
  perkara_id uuid not null,
  urutan integer not null check (urutan >= 1),
  setuju boolean not null,
  tempat_enc bytea,                      -- the address and village that the person chose, under their own key
  petugas_id uuid not null,              -- who asked, and who looks after somebody who declined
  peran text not null check (peran in ('verifikator', 'kepala_opd')),
  tugas text not null,
  waktu timestamptz not null default jam(),
  hari date not null generated always as ((waktu at time zone 'Asia/Jakarta')::date) stored,
  kode_kabkota text not null,
  primary key (izin_id, kode_kabkota),
  unique (perkara_id, urutan, kode_kabkota),
  unique (izin_id, perkara_id, setuju, kode_kabkota),
  constraint izin_tempat check (setuju = (tempat_enc is not null)),
  constraint izin_perkara foreign key (perkara_id, kode_kabkota) references perkara (perkara_id, kode_kabkota),
  constraint izin_bertugas foreign key (petugas_id, peran, tugas, hari, kode_kabkota)
    references penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
);
select sebar('izin_penyerahan', 'kode_kabkota');

-- The one officer who takes hand-overs beside the head. The newest row counts.
create table penyerahan_petugas (
  penunjukan_id uuid not null,
  urutan integer not null check (urutan >= 1),
  penyerah_id uuid,                      -- null: nobody but the head
  petugas_id uuid not null,
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (penunjukan_id, kode_kabkota),
  unique (urutan, kode_kabkota)
);
select sebar('penyerahan_petugas', 'kode_kabkota');

-- The endorsed cases that leave together. Its files and its record are about exactly these.
create table penyerahan (
  penyerahan_id uuid not null,
  kegiatan text not null check (kegiatan in ('usulan', 'usulan_kemensos', 'kelayakan', 'pbi')),
  petugas_id uuid not null,
  waktu timestamptz not null default jam(),
  pencatatan_id uuid,                    -- the record of its delivery; null: not delivered yet
  pihak text not null default 'kementerian' check (pihak = 'kementerian'),
  kode_kabkota text not null,
  primary key (penyerahan_id, kode_kabkota),
  constraint penyerahan_dicatat foreign key (pencatatan_id, pihak, kode_kabkota)
    references pencatatan (pencatatan_id, pihak, kode_kabkota)
);
select sebar('penyerahan', 'kode_kabkota');

create table penyerahan_butir (
  penyerahan_id uuid not null,
  perkara_id uuid not null,
  akar_id uuid not null, jenis text not null, jalur text not null, kode_desa text not null, -- copied from the case
  urutan integer not null,               -- the last step of the case then: a later repair needs another hand-over
  nomor integer not null,                -- its row in the files
  nomor_keluarga integer not null,
  pengesahan_id uuid,                    -- the letter that endorsed it
  izin_id uuid,
  setuju boolean not null default true check (setuju),
  diketik boolean not null default false, -- an officer has typed it into the ministry's system
  kode_kabkota text not null,
  primary key (penyerahan_id, perkara_id, kode_kabkota),
  constraint penyerahan_khusus check (jalur <> 'khusus' or izin_id is not null),
  constraint penyerahan_izin foreign key (izin_id, perkara_id, setuju, kode_kabkota)
    references izin_penyerahan (izin_id, perkara_id, setuju, kode_kabkota),
  constraint penyerahan_induk foreign key (penyerahan_id, kode_kabkota) references penyerahan (penyerahan_id, kode_kabkota),
  constraint penyerahan_perkara foreign key (perkara_id, akar_id, jenis, jalur, kode_desa, kode_kabkota)
    references perkara (perkara_id, akar_id, jenis, jalur, kode_desa, kode_kabkota)
);
select sebar('penyerahan_butir', 'kode_kabkota');
create index penyerahan_butir_perkara on penyerahan_butir (perkara_id);

-- The columns of the ministry's template, and what goes into each. The newest row of an activity counts.
create table penyerahan_templat (
  templat_id uuid not null,
  kegiatan text not null,
  urutan integer not null check (urutan >= 1),
  kolom jsonb not null,                  -- [{"judul_kolom", "isi_kolom"}]
  dipetakan boolean not null,            -- false: only uploaded, and what goes where is a guess
  kode_kabkota text not null,
  primary key (templat_id, kode_kabkota),
  unique (kegiatan, urutan, kode_kabkota)
);
select sebar('penyerahan_templat', 'kode_kabkota');

alter table izin_penyerahan enable row level security;
create policy baca on izin_penyerahan for select using (dalam_lingkup(kode_kabkota, null) and perkara_tampak(perkara_id)
  and peran_sesi() in ('verifikator', 'kepala_opd', 'penandatangan', 'sistem', 'pembuat', 'subjek'));
create policy buat on izin_penyerahan for insert with check (
  dalam_lingkup(kode_kabkota, null) and petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu));
alter table penyerahan_petugas enable row level security;
create policy baca on penyerahan_petugas for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on penyerahan_petugas for insert with check (
  dalam_lingkup(kode_kabkota, null) and petugas_id = petugas_sesi() and peran_sesi() = 'kepala_opd' and baru_saja(waktu));
alter table penyerahan enable row level security;
create policy baca on penyerahan for select using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('verifikator', 'kepala_opd'));
create policy buat on penyerahan for insert with check (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('verifikator', 'kepala_opd') and petugas_id = petugas_sesi()
  and baru_saja(waktu) and pencatatan_id is null);
create policy catat on penyerahan for update
  using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'kepala_opd' and pencatatan_id is null)
  with check (pencatatan_id is not null);
alter table penyerahan_butir enable row level security;
create policy lingkup on penyerahan_butir using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('verifikator', 'kepala_opd'));
alter table penyerahan_templat enable row level security;
create policy lingkup on penyerahan_templat using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('verifikator', 'kepala_opd'));

grant select, insert on izin_penyerahan, penyerahan_petugas, penyerahan, penyerahan_butir, penyerahan_templat to setara_petugas;
grant select on izin_penyerahan to setara_nasional, setara_pekerja;
grant update (pencatatan_id) on penyerahan to setara_petugas;
grant update (diketik) on penyerahan_butir to setara_petugas;

-- Who records the delivery of a file for BPJS must know its cases.
create policy baca on bpjs_butir for select using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('verifikator', 'kepala_opd'));
grant select on bpjs_butir to setara_petugas;

-- A head enters a quota or an extension only with the record of the ministry's decree.
alter table kuota add column pencatatan_id uuid;
alter table kuota add constraint kuota_pencatatan foreign key (pencatatan_id, kode_kabkota)
  references pencatatan (pencatatan_id, kode_kabkota) not valid;
alter table kuota drop constraint kuota_peran_check;
alter table kuota add constraint kuota_peran_check check (
  peran = 'pusdatin' or peran = 'kepala_opd' and pencatatan_id is not null) not valid;
grant insert on kuota to setara_petugas;

-- Every machine of a cluster has this table, so no key can lead from it to the record, and a function asks for the ministry.
create function perpanjangan_dicatat() returns boolean language sql stable
  return exists (select from pihak_luar where pihak = 'kementerian');
alter table perpanjangan add column pencatatan_id uuid;
alter table perpanjangan drop constraint perpanjangan_peran_check;
alter table perpanjangan add constraint perpanjangan_peran_check check (
  peran = 'pusdatin' or peran = 'kepala_opd' and pencatatan_id is not null) not valid;
create policy catat on perpanjangan for insert with check (
  peran_sesi() = 'kepala_opd' and peran = 'kepala_opd' and petugas_id = petugas_sesi() and baru_saja(waktu)
  and perpanjangan_dicatat() and dalam_lingkup(kode_wilayah, null));
create policy catat on jendela_hari for insert with check (
  peran_sesi() = 'kepala_opd' and perpanjangan_id is not null and dalam_lingkup(kode_wilayah, null));
grant insert on perpanjangan, jendela_hari to setara_petugas;
