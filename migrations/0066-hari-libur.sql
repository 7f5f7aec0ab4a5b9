-- Days that are no working days. A row is never changed: a later one says that a day is a holiday, or is none after all,
-- so that a deadline that has begun can still count what was a holiday when it began.
create table hari_libur (
  peristiwa_id uuid not null,
  tanggal date not null,
  kode_wilayah text not null check (kode_wilayah ~ '^[0-9]{4}$'),   -- '0000' is the nation
  libur boolean not null,
  nama text not null check (nama ~ '\S'),
  dasar text,                                                       -- the decree
  petugas_id uuid,                                                  -- null: computed by the program
  waktu timestamptz not null default jam(),
  primary key (peristiwa_id, tanggal),
  check ((petugas_id is null) = (dasar is null))
);
select sebar('hari_libur');
alter table hari_libur enable row level security;
create policy baca on hari_libur for select using (true);
create policy buat on hari_libur for insert with check (petugas_id = petugas_sesi() and baru_saja(waktu)
  and (peran_sesi() = 'pusdatin'
    or (peran_sesi() = 'admin_kabkota' and kode_wilayah <> '0000' and dalam_lingkup(kode_wilayah, null))));
grant select on hari_libur to setara_petugas, setara_nasional, setara_pekerja;
grant insert on hari_libur to setara_petugas, setara_nasional;
