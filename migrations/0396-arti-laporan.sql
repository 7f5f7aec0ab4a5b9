-- What a status in its sender's own words says about the money. Null: `keadaan` has a code, or an earlier release stored the
-- row and the job has not reached it. No digest has these columns, so `arti_tanda` signs the meaning.
alter table pembayaran add column arti text;
alter table pembayaran add column arti_tanda uuid;
alter table pembayaran add column kata_id uuid;  -- a keyed hash of words whose meaning the head may give
alter table pembayaran add constraint pembayaran_arti check (
  (arti is null) = (arti_tanda is null) and (arti is not null or kata_id is null) and (arti is null or keadaan = 'lain'
    and arti in ('diproses', 'gagal', 'dikembalikan', 'tertahan', 'tidak_diambil', 'kartu', 'dikeluarkan', 'tanpa_jumlah',
      'disebut_dibayar', 'tak_dikenal'))) not valid;
create index if not exists pembayaran_tanpa_arti on pembayaran (kode_kabkota) where keadaan = 'lain' and arti is null;
create index if not exists pembayaran_kata_id on pembayaran (kode_kabkota, kata_id) where kata_id is not null;
create index if not exists pembayaran_ditanya on pembayaran (kode_kabkota, kata_id) where kata_id is not null
  and (arti in ('tertahan', 'disebut_dibayar') or arti = 'tak_dikenal' and mitra_id is not null);
create index if not exists pembayaran_gagal on pembayaran (kode_kabkota)
  where arti in ('gagal', 'dikembalikan') and coalesce(putusan_susulan, 'menunggu') = 'menunggu';
create policy beri_arti on pembayaran for update to setara_pekerja using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem' and keadaan = 'lain');
grant update (arti, arti_tanda, kata_id) on pembayaran to setara_pekerja;
-- A report that the job has found to be a failure waits too.
alter policy putus on pembayaran using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'verifikator'
  and coalesce(putusan_susulan, case when arti in ('gagal', 'dikembalikan') then 'menunggu' end) = 'menunggu');

-- The head has said what a sender's word means. The newest answer counts.
create table pembayaran_kata (
  kata_id uuid not null,
  petugas_id uuid not null,
  tanda uuid not null,
  waktu timestamptz not null default jam(),
  nomor integer not null check (nomor > 0),
  arti text not null check (arti in ('dibayar', 'diproses', 'gagal', 'tertahan', 'tidak_diambil', 'dikeluarkan', 'tak_dikenal')),
  kode_kabkota text not null,
  primary key (kata_id, nomor, kode_kabkota)
);
select sebar('pembayaran_kata', 'kode_kabkota');
alter table pembayaran_kata enable row level security;
create policy baca on pembayaran_kata for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on pembayaran_kata for insert with check (dalam_lingkup(kode_kabkota, null)
  and petugas_id = petugas_sesi() and peran_sesi() = 'kepala_opd' and diakui_sesi() and baru_saja(waktu));
grant select on pembayaran_kata to setara_petugas, setara_nasional, setara_pekerja;
grant insert on pembayaran_kata to setara_petugas;
