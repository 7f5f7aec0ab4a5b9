-- Outreach: officers went to a village to tell people that they may propose themselves. Unlike the list of a `kejadian` it opens
-- nothing and names nobody. The joint study counts these events, and the proposals that followed them.
create table penjangkauan (
  penjangkauan_id uuid not null,
  kode_desa text not null check (kode_desa ~ '^[0-9]{10}$' and starts_with(kode_desa, kode_kabkota)),
  tanggal date not null,
  cara text not null check (cara in ('pertemuan', 'dari_rumah', 'layanan_keliling')),
  -- whom it was for; there is no free text, so that nobody can note a religion or an orientation
  untuk text not null
    check (untuk in ('umum', 'perempuan', 'lansia', 'disabilitas', 'tanpa_nik', 'tanpa_tempat_tinggal', 'adat')),
  petugas_id uuid not null,
  peran text not null check (peran in ('operator_desa', 'kepala_opd', 'admin_kabkota')),
  tugas text not null check (starts_with(kode_desa, tugas)),
  waktu timestamptz not null default jam(),
  hari date not null generated always as ((waktu at time zone 'Asia/Jakarta')::date) stored,
  kode_kabkota text not null,
  primary key (penjangkauan_id, kode_kabkota),
  constraint penjangkauan_sekali unique (kode_desa, tanggal, cara, untuk, kode_kabkota),
  constraint penjangkauan_sudah check (tanggal <= hari + 1), -- the day begins earlier in the east
  constraint penjangkauan_bertugas foreign key (petugas_id, peran, tugas, hari, kode_kabkota)
    references penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
);
select sebar('penjangkauan', 'kode_kabkota');
alter table penjangkauan enable row level security;
create policy baca on penjangkauan for select using (dalam_lingkup(kode_kabkota, kode_desa));
create policy buat on penjangkauan for insert with check (
  dalam_lingkup(kode_kabkota, kode_desa) and petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu));
grant select on penjangkauan to setara_petugas, setara_nasional, setara_pekerja;
grant insert on penjangkauan to setara_petugas;

-- How many events were held in a place between two days, the last one excluded: outreach, and lists opened for a `kejadian`.
create function angka_penjangkauan(wilayah text, dari date, sampai date) returns table (cara text, untuk text, jumlah integer)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
#variable_conflict use_column
begin
  return query
    select j.cara, j.untuk, count(*)::integer from public.penjangkauan j
    where starts_with(j.kode_kabkota, wilayah) and j.tanggal >= dari and j.tanggal < sampai
    group by 1, 2 order by 1, 2;
  return query
    select 'pendataan'::text, k.jenis_kejadian, count(*)::integer from public.kejadian k
    join public.perkara p on p.perkara_id = k.perkara_id and p.kode_kabkota = k.kode_kabkota
    where starts_with(k.kode_kabkota, wilayah)
      and p.created_at >= dari::timestamp at time zone 'Asia/Jakarta'
      and p.created_at < sampai::timestamp at time zone 'Asia/Jakarta'
    group by 2 order by 2;
end $$;
revoke all on function angka_penjangkauan from public;
grant execute on function angka_penjangkauan to setara_publik;
