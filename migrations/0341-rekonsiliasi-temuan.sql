-- A finding as a count first met it. The account keeps it when its evidence is gone.
create table rekonsiliasi_temuan (
  kunci uuid not null,
  holder_id uuid not null,
  keluarga_id uuid,
  individu_id uuid,
  sejak timestamptz not null,
  jumlah bigint,
  selesai boolean not null,
  tercantum uuid[] not null,  -- whom its line's reports named
  jenis text not null check (jenis ~ '^[a-z_]{1,30}$'),
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  periode text not null check (periode ~ '^[0-9]{4}-(0[1-9]|1[0-2])$'),
  kode_kabkota text not null,
  primary key (kunci, kode_kabkota)
);
select sebar('rekonsiliasi_temuan', 'kode_kabkota');
create index rekonsiliasi_temuan_periode on rekonsiliasi_temuan (program, periode, kode_kabkota);
alter table rekonsiliasi_temuan enable row level security;
-- It has protected people and complainants, so the program reads it as the system, and decides what to show.
create policy baca on rekonsiliasi_temuan for select using (dalam_lingkup(kode_kabkota, null) and likely(peran_sesi() = 'sistem'));
create policy buat on rekonsiliasi_temuan for insert with check (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
create policy ubah on rekonsiliasi_temuan for update using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
grant select, insert, update (selesai) on rekonsiliasi_temuan to setara_petugas, setara_nasional, setara_pekerja;
