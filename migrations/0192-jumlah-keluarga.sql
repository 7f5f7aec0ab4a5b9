-- The families of each village of a large regency, which take seconds to count. A job writes them again after people
-- were imported or listed, and every night; a page that reads them says when.
create table jumlah_keluarga (
  kode_desa text not null check (kode_desa ~ '^[0-9]{10}$'),
  dilindungi boolean not null,   -- protected people are counted too
  keluarga int not null,         -- with a member
  terdaftar int not null,        -- with a living, listed member; a person without a family counts as one
  dihitung timestamptz not null,
  kode_kabkota text not null,
  primary key (kode_desa, dilindungi, kode_kabkota)
);
select sebar('jumlah_keluarga', 'kode_kabkota');
create index jumlah_keluarga_kabkota on jumlah_keluarga (kode_kabkota);
alter table jumlah_keluarga enable row level security;
create policy lingkup on jumlah_keluarga using (
  dalam_lingkup(kode_kabkota, kode_desa) and likely(not dilindungi or segel_tampak(2::smallint))
  and likely(peran_sesi() in ('sistem', 'kepala_opd', 'admin_kabkota', 'verifikator', 'petugas_lapangan', 'operator_desa')));
grant select on jumlah_keluarga to setara_petugas, setara_nasional;
grant select, insert, delete on jumlah_keluarga to setara_pekerja;
