-- Arrears: a month that a place is owed, and that no month's own list pays.
create table susulan (
  susulan_id uuid not null,
  tempat_id uuid not null,
  keluarga_id uuid not null,   -- holder and payee when it became owed; a list pays today's payee
  individu_id uuid not null,
  dasar_id uuid not null,      -- its authority: a round's signature, a case, a download, an approval, or the arrear that it replaces
  tanda uuid not null,         -- keyed signature of this row
  waktu timestamptz not null default jam(),
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  periode text not null check (periode ~ '^[0-9]{4}-(0[1-9]|1[0-2])$'),  -- the month that is owed
  sebab text not null check (sebab in (
    'terlewat', 'hidup', 'dipulihkan', 'dikabulkan', 'pindah', 'ditahan', 'tertunda', 'disetujui', 'gagal', 'ulang', 'dibawa')),
  tambahan boolean not null,   -- on top of what the month's own list pays
  nilai_enc bytea,             -- as in penetapan_nilai; null: the programme's rate of that month
  kode_desa text not null,
  kode_kabkota text not null,
  primary key (susulan_id, kode_kabkota),
  constraint susulan_dasar unique (tempat_id, program, periode, dasar_id, kode_kabkota)
);
select sebar('susulan', 'kode_kabkota');
create unique index susulan_sekali on susulan (tempat_id, program, periode, kode_kabkota)
  where not tambahan and sebab not in ('ulang', 'dibawa');
create index susulan_keluarga on susulan (keluarga_id);
create index susulan_program on susulan (kode_kabkota, program);
create index susulan_individu on susulan (individu_id);

-- The one way by which an arrear leaves: a list for the bank or the head, its month's own list from an earlier release, a move
-- to another regency, or a payment without a list.
create table susulan_keluar (
  susulan_id uuid not null,
  keluarga_id uuid not null,   -- holder and payee then
  individu_id uuid not null,
  berkas_id uuid,              -- the first download that carried it
  waktu timestamptz not null,
  lewat text not null check (lewat in ('susulan', 'susulan_dilindungi', 'daftar', 'pindah', 'dibayar')),
  periode text not null check (periode ~ '^[0-9]{4}-[0-9]{2}(\.[0-9]{1,3})?$'),  -- of the list, or else that month
  kode_desa text not null,
  kode_kabkota text not null,
  primary key (susulan_id, kode_kabkota)
);
select sebar('susulan_keluar', 'kode_kabkota');
create index susulan_keluar_daftar on susulan_keluar (kode_kabkota, periode);
create index susulan_keluar_keluarga on susulan_keluar (keluarga_id);
create index susulan_keluar_individu on susulan_keluar (individu_id);

alter table susulan enable row level security;
create policy baca on susulan for select using (dalam_lingkup(kode_kabkota, null) and dalam_program(program));
create policy buat on susulan for insert with check (
  kode_kabkota = current_setting('app.tetap', true) and peran_sesi() = 'menteri');
create policy buat_sistem on susulan for insert to setara_pekerja with check (peran_sesi() = 'sistem');
create policy buat_lama on susulan for insert with check (dalam_lingkup(kode_kabkota, null)
  and peran_sesi() = 'kepala_opd' and (sebab = 'gagal' or sebab in ('hidup', 'dipulihkan', 'dikabulkan', 'ulang') and not tambahan));
alter table susulan_keluar enable row level security;
create policy baca on susulan_keluar for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on susulan_keluar for insert to setara_pekerja with check (peran_sesi() = 'sistem');
create policy kirim on susulan_keluar for update to setara_pekerja
  using (peran_sesi() = 'sistem' and berkas_id is null) with check (lewat in ('susulan', 'susulan_dilindungi', 'daftar'));
grant select on susulan, susulan_keluar to setara_petugas, setara_nasional, setara_pekerja;
grant insert on susulan to setara_petugas, setara_nasional, setara_pekerja;
grant insert, update (berkas_id, lewat) on susulan_keluar to setara_pekerja;

-- True: its months are arrears. False: they were paid in another way. Null after `sampai` is set: an earlier release
-- settled it, so the head has to say which.
alter table kelayakan_utang add column disusulkan boolean;
grant update (disusulkan) on kelayakan_utang to setara_petugas, setara_nasional, setara_pekerja;

-- A report that a payment failed waits for the head, who says once whether it is owed again. Null: any other report, or
-- one from before this migration. The default is for what an earlier release stores after a rollback.
alter table pembayaran add column if not exists putusan_susulan text;
alter table pembayaran alter column putusan_susulan set default 'menunggu';
alter table pembayaran add constraint pembayaran_putusan check (putusan_susulan in ('menunggu', 'terutang', 'dibayar')) not valid;
create index if not exists pembayaran_menunggu on pembayaran (kode_kabkota)
  where putusan_susulan = 'menunggu' and keadaan in ('gagal_omspan', 'dikembalikan');
create policy putus on pembayaran for update to setara_petugas
  using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'kepala_opd' and putusan_susulan = 'menunggu')
  with check (putusan_susulan <> 'menunggu');
grant update (putusan_susulan) on pembayaran to setara_petugas;

-- squawk-ignore ban-drop-constraint
alter table penerima_berkas drop constraint penerima_berkas_isi;
alter table penerima_berkas add constraint penerima_berkas_isi check (
  isi_daftar in ('semua', 'perubahan', 'susulan')
  or isi_daftar in ('dilindungi', 'susulan_dilindungi') and peran = 'kepala_opd') not valid;

-- The rest is for an earlier release, after a rollback. It does not set `app.susulan`.
-- `tempat` now also tells it which places were arrears; these were the head's. Null: it sent the list itself.
alter table penerima_unduhan add column dilindungi uuid[];
-- It would take a list of arrears for the month's whole list. It reads a copy under each month that the list paid instead,
-- and only to divide its own lists.
alter table penerima_berkas add column cermin boolean not null default false;
create policy buat_cermin on penerima_berkas for insert to setara_pekerja with check (cermin and peran_sesi() = 'sistem');
alter policy baca on penerima_berkas using (
  dalam_lingkup(kode_kabkota, null) and (peran_sesi() <> 'mitra' or pengambil_id = mitra_sesi())
  and likely(case when current_setting('app.susulan', true) = 'ya' then not cermin
    else isi_daftar not in ('susulan', 'susulan_dilindungi') and (not cermin or peran_sesi() = 'sistem') end)
  and (isi_daftar not in ('dilindungi', 'susulan_dilindungi') or segel_tampak(2::smallint)));
-- Its pages would call a debt open that has become arrears.
alter policy lingkup on kelayakan_utang using (dalam_lingkup(kode_kabkota, null) and perkara_tampak(perkara_id)
  and likely(current_setting('app.susulan', true) = 'ya' or disusulkan is null or peran_sesi() = 'sistem'));
-- Notices that it can't word wait for the next upgrade.
alter policy baca on kabar using (
  dalam_lingkup(kode_kabkota, kode_desa) and (pembawa = 'desa' or peran_sesi() not in ('operator_desa', 'camat'))
  and likely(current_setting('app.susulan', true) = 'ya'
    or kode !~ '^(kuasa|penahanan|nilai)[.]' and not starts_with(coalesce(alasan, ''), 'nilai.')));
select pasang_segel('kabar');
