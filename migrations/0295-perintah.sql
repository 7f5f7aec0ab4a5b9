-- Payment orders: what was sent to a payer. One change of a period's orders is one row here, and signs them.
create table perintah_serah (
  serah_id uuid not null,
  berkas_id uuid not null,     -- the list that carried its orders
  penyalur_id uuid,            -- the partner that pays them; null: whoever gets the file
  sidik uuid not null,         -- of the orders that it made and ended
  waktu timestamptz not null,
  nomor integer not null check (nomor > 0),
  dilindungi boolean not null, -- the head pays them
  -- handed over; carried along by a move; freed while no payer had them; withdrawn or reassigned by two officers
  jenis text not null check (jenis in ('serah', 'bawa', 'lepas', 'tarik', 'alih')),
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  periode text not null check (periode ~ '^[0-9]{4}-[0-9]{2}$'),  -- the period's first month
  daftar text not null check (daftar ~ '^[0-9]{4}-[0-9]{2}(\.[0-9]{1,3})?$'),  -- the list's month
  kode_kabkota text not null,
  primary key (serah_id, kode_kabkota),
  constraint perintah_serah_nomor unique (kode_kabkota, program, periode, nomor)
);
select sebar('perintah_serah', 'kode_kabkota');

create table perintah (
  tempat_id uuid not null,
  keluarga_id uuid not null,
  individu_id uuid not null,   -- the payee
  serah integer not null,      -- the change that made it
  batal integer not null default 0,  -- and the one that ended it
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  periode text not null,
  nilai_enc bytea,             -- rupiah for the whole period; null: not known here
  kode_desa text not null,     -- in another regency, if a move has carried it here
  kode_kabkota text not null,
  -- a place has one live order in a period, whoever downloads at once
  primary key (kode_kabkota, program, periode, tempat_id, batal),
  constraint perintah_batal check (batal = 0 or batal > serah)
);
select sebar('perintah', 'kode_kabkota');

alter table perintah_serah enable row level security;
create policy baca on perintah_serah for select using (
  dalam_lingkup(kode_kabkota, null) and dalam_program(program) and likely(not dilindungi or segel_tampak(2::smallint)));
create policy buat on perintah_serah for insert to setara_pekerja with check (peran_sesi() = 'sistem');
alter table perintah enable row level security;
create policy baca on perintah for select using (dalam_lingkup(kode_kabkota, null) and dalam_program(program));
create policy buat on perintah for insert to setara_pekerja with check (peran_sesi() = 'sistem');
create policy batalkan on perintah for update to setara_pekerja
  using (peran_sesi() = 'sistem' and batal = 0) with check (batal > 0);
grant select on perintah, perintah_serah to setara_petugas, setara_nasional, setara_pekerja;
grant insert on perintah_serah to setara_pekerja;
grant insert, update (batal) on perintah to setara_pekerja;

-- What a taken list is for. Only one that is handed over counts as sent.
alter table penerima_berkas add column guna text not null default 'serahkan';
alter table penerima_berkas add constraint penerima_berkas_guna check (guna in ('serahkan', 'lihat', 'ditarik')) not valid;
-- False after a download: a release without orders sent it, and they are still to be written.
alter table penerima_berkas add column diperintahkan boolean not null default false;
create index if not exists penerima_berkas_lama on penerima_berkas (kode_kabkota) where not diperintahkan and guna = 'serahkan';
alter policy dibukukan on penerima_berkas using (peran_sesi() = 'sistem');
grant update (diperintahkan) on penerima_berkas to setara_pekerja;

create index if not exists pindah_program_tempat on pindah_program (tempat_id);

-- A payer takes over the arrears that only an officer's file has carried.
alter policy kirim on susulan_keluar using (peran_sesi() = 'sistem' and (berkas_id is null or lewat = 'susulan'));

-- Whether a partner pays what its lists say. Null: the permission does not say; 'lama': it could not.
alter table mitra_izin add column membayar text default 'lama';
-- squawk-ignore ban-drop-default
alter table mitra_izin alter column membayar drop default;
alter table mitra_izin add constraint mitra_izin_membayar check (membayar in ('ya', 'tidak', 'lama')) not valid;
