-- An officer is away, for whatever reason. Their row with the highest number counts: a correction is a new row.
create table cuti (
  cuti_id uuid primary key,
  petugas_id uuid not null references petugas,
  urutan integer not null,
  mulai date,                            -- null: they are back, or don't go
  sampai date,                           -- the last day
  pengganti_id uuid references petugas,  -- who does their work meanwhile
  penugasan_id uuid not null,            -- an appointment of theirs, which shows whose officer they are
  peran text not null,
  kode_wilayah text not null,
  oleh_petugas_id uuid not null references petugas,
  waktu timestamptz not null default jam(),
  unique (petugas_id, urutan),
  constraint cuti_penugasan foreign key (penugasan_id, petugas_id, peran, kode_wilayah)
    references penugasan (penugasan_id, petugas_id, peran, kode_wilayah),
  constraint cuti_hari check ((mulai is null) = (sampai is null) and sampai >= mulai),
  constraint cuti_orang_lain check (pengganti_id <> petugas_id)
);
select sebar('cuti');

alter table cuti enable row level security;
create policy baca on cuti for select using (true);
create policy buat on cuti for insert with check (
  baru_saja(waktu) and oleh_petugas_id = petugas_sesi() and dalam_lingkup(left(kode_wilayah, 4), null)
  and (petugas_id = petugas_sesi() or peran_sesi() in ('kepala_opd', 'admin_kabkota')));
-- Citus locks a table with those that point to it, and asks for the right to write there.
grant select, insert on cuti to setara_petugas, setara_nasional, setara_pekerja;
