-- The inbox for field work: what a phone or the plain page sends is stored first, and judged afterwards.

-- True in a session that may read the inbox of others. Office and researchers never read each other's.
create function pembaca_kiriman() returns boolean language sql stable parallel safe
  return coalesce(current_setting('app.peran', true), '')
    in ('petugas_lapangan', 'verifikator', 'kepala_opd', 'perguruan_tinggi', 'peneliti');

-- One officer on one phone. The server keeps the phone's key, so that a forgotten PIN loses nothing.
create table ponsel (
  ponsel_id uuid not null,
  petugas_id uuid not null references petugas,
  penelitian boolean not null,           -- of a university or a researcher
  kunci_enc bytea not null,
  diunduh_pada timestamptz,              -- its last work list, if that had any work
  terhubung_pada timestamptz not null default jam(),
  belum_terkirim integer not null default 0, -- as the phone last said
  kode_kabkota text not null,
  primary key (ponsel_id, kode_kabkota)
);
select sebar('ponsel', 'kode_kabkota');

-- A submission as it arrived. It has a key of its own, which also opens its photos and its findings.
create table kiriman (
  terima_id uuid not null,               -- from kiriman_id and sidik: other content under one id is another row
  kiriman_id uuid not null,
  sidik text not null,
  kembar boolean not null,               -- other content had arrived under this id
  ponsel_id uuid,                        -- null from the plain page
  nomor integer,
  petugas_id uuid not null references petugas, -- who did the work
  pengunggah_id uuid not null,
  dari_berkas boolean not null,          -- it came in a rescue file
  penelitian boolean not null,
  tujuan text check (tujuan in ('kunjungan', 'wawancara', 'cacah', 'bencana')), -- null when it is damaged
  kode_wilayah text not null,
  tentang uuid[] not null,               -- every id in it: erasing one of these people destroys its key
  mengganti uuid,
  foto jsonb not null,                   -- the photos that it announces
  isi_enc bytea,                         -- erased as soon as nothing waits
  balasan_enc bytea,                     -- tickets, or the words of who settled it
  status text not null default 'diterima' check (status in
    ('diterima', 'diterapkan', 'ditahan', 'dilampirkan', 'dikembalikan', 'disisihkan', 'diganti')),
  bagian jsonb not null default '[]',    -- its parts, each applied or held for a reason
  tanda jsonb not null default '[]',     -- what a supervisor should look at
  waktu timestamptz not null default jam(),
  tenggat timestamptz,                   -- null when nothing waits
  penyelesai_id uuid,
  selesai_pada timestamptz,
  kode_kabkota text not null,
  primary key (terima_id, kode_kabkota),
  constraint kiriman_menunggu check ((status in ('diterima', 'ditahan')) = (tenggat is not null)
    and (tenggat is null) = (isi_enc is null) and (tenggat is null) = (selesai_pada is not null)),
  constraint kiriman_diselesaikan check (
    status not in ('dilampirkan', 'dikembalikan', 'disisihkan') or penyelesai_id is not null),
  constraint kiriman_orang_lain check (penelitian or penyelesai_id <> petugas_id)
);
select sebar('kiriman', 'kode_kabkota');
create index kiriman_kiriman_id on kiriman (kiriman_id);
create index kiriman_mengganti on kiriman (mengganti) where mengganti is not null;
create index kiriman_petugas on kiriman (petugas_id, waktu);
create index kiriman_waktu on kiriman (kode_kabkota, waktu);
create index kiriman_antrean on kiriman (kode_kabkota, tenggat) where tenggat is not null;

create table kiriman_foto (
  foto_id uuid not null,
  terima_id uuid not null,
  keterangan text not null,              -- what it shows
  sidik text not null,                   -- of the bytes that the phone sent
  rusak boolean not null,                -- they were no picture
  isi_enc bytea,
  kecil_enc bytea,
  penelitian boolean not null,
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (foto_id, kode_kabkota),
  foreign key (terima_id, kode_kabkota) references kiriman (terima_id, kode_kabkota)
);
select sebar('kiriman_foto', 'kode_kabkota');
create index kiriman_foto_terima on kiriman_foto (terima_id);

-- What a visit found besides the register's facts: the recommendation, the place, all answers in words.
create table temuan (
  terima_id uuid not null,
  keluarga_id uuid,                      -- null on the special path
  perkara uuid[] not null,
  petugas_id uuid not null,
  tanggal date not null,
  bertitik boolean not null,
  isi_enc bytea not null,
  waktu timestamptz not null default jam(),
  kode_desa text not null,
  kode_kabkota text not null check (kode_kabkota = left(kode_desa, 4)),
  primary key (terima_id, kode_kabkota),
  foreign key (terima_id, kode_kabkota) references kiriman (terima_id, kode_kabkota)
);
select sebar('temuan', 'kode_kabkota');
create index temuan_keluarga on temuan (keluarga_id);
create index temuan_desa on temuan (kode_desa, tanggal);

alter table ponsel enable row level security;
create policy baca on ponsel for select using (dalam_lingkup(kode_kabkota, null)
  and penelitian = oleh_peneliti() and (petugas_id = petugas_sesi() or pembaca_kiriman()));
create policy buat on ponsel for insert with check (
  dalam_lingkup(kode_kabkota, null) and penelitian = oleh_peneliti() and petugas_id = petugas_sesi());
create policy ubah on ponsel for update using (dalam_lingkup(kode_kabkota, null) and petugas_id = petugas_sesi());
grant select, insert, update (diunduh_pada, terhubung_pada, belum_terkirim) on ponsel to setara_petugas;

alter table kiriman enable row level security;
create policy baca on kiriman for select using (dalam_lingkup(kode_kabkota, null)
  and (peran_sesi() = 'sistem' or penelitian = oleh_peneliti() and (petugas_id = petugas_sesi() or pembaca_kiriman())));
create policy buat on kiriman for insert with check (
  dalam_lingkup(kode_kabkota, null) and penelitian = oleh_peneliti() and baru_saja(waktu) and status = 'diterima'
  and pengunggah_id = petugas_sesi() and (petugas_id = petugas_sesi() or dari_berkas));
create policy ubah on kiriman for update
  using (dalam_lingkup(kode_kabkota, null) and tenggat is not null and penelitian = oleh_peneliti()
    and (petugas_id = petugas_sesi() or peran_sesi() = 'verifikator' or penelitian))
  with check (dalam_lingkup(kode_kabkota, null) and (penyelesai_id is null
    or penyelesai_id = petugas_sesi() and (peran_sesi() = 'verifikator' or penelitian)));
create policy hapus on kiriman for update to setara_pekerja using (dalam_lingkup(kode_kabkota, null) and tenggat is null);
grant select, insert, update (dari_berkas, tentang, isi_enc, balasan_enc, status, bagian, tanda, tenggat, penyelesai_id,
  selesai_pada) on kiriman to setara_petugas;
grant select, update (balasan_enc) on kiriman to setara_pekerja;

-- Who decides sees the photos of a second interview too. Researchers see only their own side's.
alter table kiriman_foto enable row level security;
create policy baca on kiriman_foto for select using (dalam_lingkup(kode_kabkota, null)
  and (peran_sesi() in ('sistem', 'pusdatin') or pembaca_kiriman() and (penelitian or not oleh_peneliti())));
create policy buat on kiriman_foto for insert with check (
  dalam_lingkup(kode_kabkota, null) and pembaca_kiriman() and penelitian = oleh_peneliti() and baru_saja(waktu));
create policy hapus on kiriman_foto for update to setara_pekerja using (dalam_lingkup(kode_kabkota, null))
  with check (isi_enc is null and kecil_enc is null);
grant select on kiriman_foto to setara_petugas, setara_nasional, setara_pekerja;
grant insert on kiriman_foto to setara_petugas;
grant update (isi_enc, kecil_enc) on kiriman_foto to setara_pekerja;

-- A second interview is blind, and the village office are neighbours.
alter table temuan enable row level security;
create policy baca on temuan for select using (dalam_lingkup(kode_kabkota, kode_desa)
  and peran_sesi() in ('petugas_lapangan', 'verifikator', 'kepala_opd', 'pusdatin', 'sistem'));
create policy buat on temuan for insert with check (
  dalam_lingkup(kode_kabkota, kode_desa) and pembaca_kiriman() and baru_saja(waktu));
grant select on temuan to setara_petugas, setara_nasional, setara_pekerja;
grant insert on temuan to setara_petugas;
