-- Two officers have withdrawn a hand-over, or given its orders to another payer. Their request keeps the reason and the partner's word.
create table perintah_putusan (
  putusan_id uuid not null,       -- the id of the act
  berkas_id uuid not null,
  petugas_pertama uuid not null,  -- who asked
  petugas_id uuid not null,       -- who agreed
  waktu timestamptz not null default jam(),
  hari date not null generated always as ((waktu at time zone 'Asia/Jakarta')::date) stored,
  dinyatakan boolean not null,    -- the request has the word of the partners
  mitra uuid[] not null,          -- those that had the orders
  jenis text not null check (jenis in ('tarik', 'alih')),
  peran text not null check (peran = 'verifikator'),
  tugas text not null,
  kode_kabkota text not null,
  primary key (putusan_id, kode_kabkota),
  constraint perintah_dua_orang check (petugas_pertama <> petugas_id),
  constraint perintah_dinyatakan check (dinyatakan or cardinality(mitra) = 0),
  constraint perintah_bertugas foreign key (petugas_id, peran, tugas, hari, kode_kabkota)
    references penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota),
  constraint perintah_diusulkan foreign key (putusan_id, petugas_pertama, berkas_id, kode_kabkota)
    references usul_tindakan (usul_id, petugas_id, tentang_id, kode_kabkota)
);
select sebar('perintah_putusan', 'kode_kabkota');
alter table perintah_putusan enable row level security;
create policy baca on perintah_putusan for select using (dalam_lingkup(kode_kabkota, null) and likely(segel_tampak(2::smallint)));
create policy buat on perintah_putusan for insert with check (dalam_lingkup(kode_kabkota, null)
  and petugas_id = petugas_sesi() and peran = peran_sesi() and diakui_sesi() and baru_saja(waktu));
grant select on perintah_putusan to setara_petugas, setara_nasional, setara_pekerja;
grant insert on perintah_putusan to setara_petugas;

-- Whatever such a decision changes names it.
alter table perintah_serah add column putusan_id uuid;
alter table perintah_serah add constraint perintah_serah_diputus check ((jenis in ('tarik', 'alih')) = (putusan_id is not null)) not valid;
alter table perintah_serah add constraint perintah_serah_putusan foreign key (putusan_id, kode_kabkota)
  references perintah_putusan (putusan_id, kode_kabkota) not valid;
alter table penerima_berkas add column putusan_id uuid;
alter table penerima_berkas add constraint penerima_berkas_ditarik check ((guna = 'ditarik') = (putusan_id is not null)) not valid;
alter table penerima_berkas add constraint penerima_berkas_putusan foreign key (putusan_id, kode_kabkota)
  references perintah_putusan (putusan_id, kode_kabkota) not valid;
alter table susulan_keluar add column putusan_id uuid;
alter table susulan_keluar add constraint susulan_keluar_putusan foreign key (putusan_id, kode_kabkota)
  references perintah_putusan (putusan_id, kode_kabkota) not valid;

-- `app.perintah` is the decision that is being carried out. No key reaches the copies in another regency, which are freed as 'lepas'.
create policy putus on perintah_serah for insert to setara_petugas with check (dalam_lingkup(kode_kabkota, null)
  and (putusan_id::text = current_setting('app.perintah', true) or jenis = 'lepas' and current_setting('app.perintah', true) <> ''));
create policy alih on perintah for insert to setara_petugas
  with check (dalam_lingkup(kode_kabkota, null) and current_setting('app.perintah', true) <> '');
create policy tarik on perintah for update to setara_petugas
  using (dalam_lingkup(kode_kabkota, null) and current_setting('app.perintah', true) <> '' and batal = 0) with check (batal > 0);
create policy tarik on penerima_berkas for update to setara_petugas
  using (dalam_lingkup(kode_kabkota, null) and current_setting('app.perintah', true) <> '' and guna = 'serahkan')
  with check (putusan_id::text = current_setting('app.perintah', true));
-- who took a list can neither withdraw it nor call it a look afterwards
alter policy selesai on penerima_berkas using (dalam_lingkup(kode_kabkota, null)
  and peran = peran_sesi() and pengambil_id = coalesce(petugas_sesi(), mitra_sesi())
  and (guna = 'serahkan' or guna = 'lihat' and not diperintahkan));
create policy tarik on susulan_keluar for update to setara_petugas
  using (dalam_lingkup(kode_kabkota, null) and current_setting('app.perintah', true) <> '')
  with check (berkas_id is null and putusan_id::text = current_setting('app.perintah', true));
create policy buat_ditarik on susulan for insert to setara_petugas with check (dalam_lingkup(kode_kabkota, null)
  and sebab = 'ditahan' and dasar_id::text = current_setting('app.perintah', true));
grant insert on perintah_serah to setara_petugas;
grant insert, update (batal) on perintah to setara_petugas;
grant update (guna, putusan_id) on penerima_berkas to setara_petugas;
grant update (berkas_id, putusan_id) on susulan_keluar to setara_petugas;

-- How many orders and rupiah a change has added and ended, so that a page need not read them.
alter table perintah_serah add column hitungan_enc bytea;
