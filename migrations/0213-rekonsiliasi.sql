-- The village's offices take part only in their own villages' requests.
alter policy baca on usul_tindakan using (likely(
  (dalam_lingkup(kode_kabkota, null) or kode_kabkota = '0000')
  and (perkara_id is null or peran_sesi() in ('verifikator', 'kepala_opd', 'sistem'))
  and (peran_sesi() not in ('operator_desa', 'camat') or petugas_id = petugas_sesi()
    or peran = 'operator_desa' and dalam_lingkup(kode_kabkota, tugas))));

-- What two officers decided about a finding, or about all of one kind in a period; or that a period is closed.
-- Findings themselves are computed. Of the rows about one finding the newest holds.
create table pembayaran_putusan (
  putusan_id uuid not null,     -- the id of the act
  temuan_id uuid,               -- a keyed hash, which names nobody
  petugas_pertama uuid,
  petugas_id uuid not null,
  sampai timestamptz not null,  -- it covers what was known by then; later evidence opens the finding again
  waktu timestamptz not null default jam(),
  jumlah_bulan smallint not null check (jumlah_bulan between 1 and 12),  -- a report may span several periods
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  periode text not null check (periode ~ '^[0-9]{4}-(0[1-9]|1[0-2])$'),
  jenis text check (jenis ~ '^[a-z_]{1,20}$'),
  hasil text not null check (hasil in ('sesuai', 'dibawa', 'gugur', 'dibuka', 'ditutup')),
  keterangan text,
  meliputi text check (meliputi ~ '^[0-9a-f -]*$'),  -- of an answer for all of a kind: each temuan_id that there was, separated by spaces
  kode_kabkota text not null,
  primary key (putusan_id, kode_kabkota),
  constraint pembayaran_putusan_utuh check (
    num_nonnulls(jenis, keterangan, petugas_pertama) = case when hasil = 'ditutup' then 0 else 3 end
    and (hasil <> 'gugur' or temuan_id is not null)),
  constraint pembayaran_putusan_dua_orang check (petugas_pertama <> petugas_id)
);
select sebar('pembayaran_putusan', 'kode_kabkota');
create index pembayaran_putusan_program on pembayaran_putusan (kode_kabkota, program);
alter table pembayaran_putusan enable row level security;
create policy baca on pembayaran_putusan for select using (dalam_lingkup(kode_kabkota, null) and likely(peran_sesi() = 'sistem'));
create policy buat on pembayaran_putusan for insert with check (
  dalam_lingkup(kode_kabkota, null) and petugas_id = petugas_sesi() and baru_saja(waktu) and diakui_sesi()
  and (peran_sesi() in ('kepala_opd', 'verifikator') or program_desa_sesi(program, kode_kabkota)
    and peran_sesi() = case when hasil = 'ditutup' then 'operator_desa' else 'camat' end));
create policy hapus_orang on pembayaran_putusan for update to setara_pekerja using (menghapus());
grant select on pembayaran_putusan to setara_petugas, setara_nasional, setara_pekerja;
grant insert on pembayaran_putusan to setara_petugas;
grant update (keterangan) on pembayaran_putusan to setara_pekerja;

-- The totals and open findings of a programme's period. Derived: a job counts it again when its sources have changed.
create table rekonsiliasi (
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  periode text not null check (periode ~ '^[0-9]{4}-(0[1-9]|1[0-2])$'),  -- its first month
  lengkap boolean not null,  -- with protected people; outside roles read the other row
  tenggat timestamptz,       -- of its most urgent finding
  berlaku_sampai date,       -- on this day time alone changes the result
  sumber uuid,               -- digest of what was counted
  waktu timestamptz not null,
  isi jsonb not null,
  kode_desa text check (kode_desa ~ '^[0-9]{10}$'),  -- the village whose own programme it is
  kode_kabkota text not null,
  primary key (program, periode, lengkap, kode_kabkota)
);
select sebar('rekonsiliasi', 'kode_kabkota');
create index rekonsiliasi_terbuka on rekonsiliasi (kode_kabkota, tenggat);
alter table rekonsiliasi enable row level security;
create policy baca on rekonsiliasi for select using (
  dalam_lingkup(kode_kabkota, kode_desa) and dalam_program(program) and likely(
    (not lengkap or segel_tampak(2::smallint)) and (peran_sesi() in ('sistem', 'pusdatin', 'menteri', 'provinsi', 'pemilik_program',
        'admin_kabkota', 'kepala_opd', 'verifikator', 'penandatangan', 'auditor', 'pengawas')
      or kode_desa is not null and peran_sesi() in ('operator_desa', 'camat'))));
create policy buat on rekonsiliasi for insert with check (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
create policy hapus on rekonsiliasi for delete using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
grant select, insert, delete on rekonsiliasi to setara_petugas, setara_nasional, setara_pekerja;

-- A real register offers these two programmes only if somebody is recorded with them.
create index if not exists kepesertaan_jarang on kepesertaan (program, kode_kabkota) where program in ('BLT_DESA', 'BST');
