-- A list that an officer takes as a file (src/measures/bnba/unduhan). Row 0 has what was asked for, and each further row the
-- ids of some of its people. No name is kept: a download reads the register again, so sealing and erasure hold for it.
create table unduhan (
  unduhan_id uuid not null,
  urutan integer not null check (urutan >= 0),
  pengambil_id uuid not null,
  peran text not null
    constraint unduhan_peran check (peran in ('operator_desa', 'verifikator', 'kepala_opd', 'pusdatin')),
  jumlah integer not null check (jumlah >= 0),  -- rows of the list: in row 0 all, as counted at the start
  terakhir boolean not null,                    -- the list is complete with this row
  isi_enc bytea not null,                       -- encrypted, because a filter with its ids may tell who is disabled
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,                   -- the officer's; 0000 for the nation
  primary key (unduhan_id, urutan, kode_kabkota)
);
select sebar('unduhan', 'kode_kabkota');
create index unduhan_pengambil on unduhan (pengambil_id, kode_kabkota);

alter table unduhan enable row level security;
create policy baca on unduhan for select using (dalam_lingkup(kode_kabkota, null)
  and (peran_sesi() = 'sistem' or (pengambil_id = petugas_sesi() and peran = peran_sesi())));
create policy buat on unduhan for insert with check (dalam_lingkup(kode_kabkota, null)
  and pengambil_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu));
create policy hapus on unduhan for delete to setara_pekerja using (peran_sesi() = 'sistem');
grant select, insert on unduhan to setara_petugas, setara_nasional;
grant select, delete on unduhan to setara_pekerja;
