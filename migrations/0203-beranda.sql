-- The totals of ready lists, for the home page: counting one takes seconds in a large regency. No list has protected people.
create table jumlah_daftar (
  kode_wilayah text not null check (kode_wilayah ~ '^[0-9]{4}([0-9]{6})?$'),
  daftar text not null check (daftar ~ '^[a-z_]+$'),
  jumlah int not null,
  dihitung timestamptz not null,
  kode_kabkota text not null,
  primary key (kode_wilayah, daftar, kode_kabkota)
);
select sebar('jumlah_daftar', 'kode_kabkota');
create index jumlah_daftar_kabkota on jumlah_daftar (kode_kabkota);
create index jumlah_daftar_nasional on jumlah_daftar (kode_kabkota) where kode_wilayah = kode_kabkota;
alter table jumlah_daftar enable row level security;
-- Totals about health are stored only for the regency, whose row a village does not read.
create policy lingkup on jumlah_daftar using (
  dalam_lingkup(kode_kabkota, kode_wilayah)
  and likely(peran_sesi() in ('sistem', 'kepala_opd', 'verifikator', 'pusdatin')
    or peran_sesi() = 'operator_desa' and kode_wilayah <> kode_kabkota));
grant select on jumlah_daftar to setara_petugas, setara_nasional;
grant select, insert, delete on jumlah_daftar to setara_pekerja;

-- The head hears when the findings of an imported register are late.
alter policy lingkup on anomali_individu
  using (likely(dalam_lingkup(kode_kabkota, null) and segel_tampak(segel)
    and peran_sesi() in ('operator_desa', 'verifikator', 'kepala_opd', 'dukcapil', 'admin_kabkota', 'pusdatin', 'sistem')));
