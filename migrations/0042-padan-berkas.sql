-- Matching by file with the local civil registry office. The changed check allows more than the old one.
-- squawk-ignore-file ban-drop-constraint

-- The day of the registry's answer: that of its letter, if it came as a file. Null: stored by a reader that took an
-- unreadable answer for a match. Such a result keeps its effect, and the person is asked about again.
alter table padan_individu add column tanggal_jawaban date;
grant update (tanggal_jawaban) on padan_individu to setara_pekerja;

-- Who stood in a list for the local civil registry office, and with which version of their data. Only answers about them count.
create table padan_daftar (
  daftar_id uuid not null,
  individu_id uuid not null,
  versi integer not null,
  petugas_id uuid not null,              -- who took the list
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (daftar_id, individu_id, kode_kabkota),
  foreign key (individu_id, kode_kabkota) references individu (individu_id, kode_kabkota)
);
select sebar('padan_daftar', 'kode_kabkota');
create index padan_daftar_individu on padan_daftar (individu_id, waktu);
alter table padan_daftar enable row level security;
create policy baca on padan_daftar for select using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('verifikator', 'kepala_opd'));
create policy buat on padan_daftar for insert with check (
  dalam_lingkup(kode_kabkota, null) and petugas_id = petugas_sesi() and peran_sesi() in ('verifikator', 'kepala_opd')
  and baru_saja(waktu));
grant select, insert on padan_daftar to setara_petugas;

-- A file with that office's answers, recorded by two officers. Only the system gives them their effect.
create table padan_berkas (
  pencatatan_id uuid not null,
  pihak text not null default 'dukcapil' check (pihak = 'dukcapil'),
  berkas text not null,                  -- its name in the file store, the same for the same bytes
  jawaban jsonb not null,                -- what the head confirmed: individu_id, versi, status, kolom_beda
  jumlah integer not null check (jumlah = jsonb_array_length(jawaban)),
  diterapkan integer not null default 0, -- so many of them have taken effect
  kode_kabkota text not null,
  primary key (pencatatan_id, kode_kabkota),
  constraint padan_berkas_sekali unique (berkas, kode_kabkota),
  constraint padan_berkas_dicatat foreign key (pencatatan_id, pihak, kode_kabkota)
    references pencatatan (pencatatan_id, pihak, kode_kabkota)
);
select sebar('padan_berkas', 'kode_kabkota');
alter table padan_berkas enable row level security;
create policy baca on padan_berkas for select using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('verifikator', 'kepala_opd', 'sistem'));
create policy buat on padan_berkas for insert with check (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'kepala_opd' and diterapkan = 0);
create policy ubah on padan_berkas for update using (dalam_lingkup(kode_kabkota, null) and current_user = 'setara_pekerja');
grant select on padan_berkas to setara_petugas, setara_pekerja;
grant insert on padan_berkas to setara_petugas;
grant update (diterapkan) on padan_berkas to setara_pekerja;

-- for the deaths of a regency that wait for their second source
create index if not exists kematian_keterangan_kabkota on kematian_keterangan (kode_kabkota);

-- Without the ministry it is the head who accepts that somebody lives whom the registry calls dead. A head reports no death.
alter table kematian_keterangan drop constraint kematian_peran;
alter table kematian_keterangan add constraint kematian_peran check (
  peran in ('operator_desa', 'petugas_lapangan', 'verifikator', 'pusdatin', 'sistem')
  or peran = 'kepala_opd' and arah = 'hidup') not valid;
