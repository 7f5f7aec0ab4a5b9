-- A regency's or village's own programme of one year, made by form.
create table anggaran (
  anggaran_id uuid not null,
  program text not null check (program ~ '^D[0-9]{4}([0-9]{6})?_[0-9]{4}_[0-9]{1,3}$'),
  nama text not null,
  kode_desa text check (kode_desa ~ '^[0-9]{10}$'),  -- its owner; null: the regency
  unit text not null check (unit in ('individu', 'keluarga')),
  nilai integer not null,                    -- rupiah for one recipient and round, by the last decree
  pagu bigint not null check (pagu > 0),     -- the budget, by the last decree
  mulai text not null check (mulai ~ '^[0-9]{4}-(0[1-9]|1[0-2])$'),  -- the first month of the first round
  bulan_tahap smallint not null check (bulan_tahap between 1 and 12),  -- months in a round
  jumlah_tahap smallint not null check (jumlah_tahap between 1 and 12),
  mendadak boolean not null default false,   -- unplanned: each aid is owed once, in its month
  barang text,                               -- what is handed over in place of money
  lewat text not null default 'tunai' check (lewat in ('tunai', 'bank')),
  sumber_dana text not null default '',
  aturan text check (aturan ~ '^[A-Z][A-Z0-9_]{1,23}$'),  -- the programme file whose rules suggest names
  ditetapkan boolean not null default false, -- a decree counts
  dibuang boolean not null default false,    -- a discarded draft, whose code stays taken
  kode_kabkota text not null,
  primary key (anggaran_id, kode_kabkota),
  constraint anggaran_kode unique (program, kode_kabkota),
  constraint anggaran_utuh check ((nilai > 0 or mendadak) and not (ditetapkan and dibuang)
    and right(mulai, 2)::int + bulan_tahap * jumlah_tahap <= 13)
);
select sebar('anggaran', 'kode_kabkota');
alter table anggaran enable row level security;
create policy baca on anggaran for select using (dalam_lingkup(kode_kabkota, kode_desa));
create policy buat on anggaran for insert with check (dalam_lingkup(kode_kabkota, kode_desa) and not ditetapkan
  and (peran_sesi() in ('kepala_opd', 'verifikator') and kode_desa is null or peran_sesi() = 'operator_desa' and kode_desa is not null));
create policy ubah on anggaran for update using (dalam_lingkup(kode_kabkota, kode_desa)
  and (program = current_setting('app.anggaran', true) or not ditetapkan
    and (peran_sesi() in ('kepala_opd', 'verifikator') and kode_desa is null or peran_sesi() = 'operator_desa' and kode_desa is not null)));
grant select on anggaran to setara_petugas, setara_nasional, setara_pekerja;
grant insert, update (nama, nilai, pagu, mulai, bulan_tahap, jumlah_tahap, barang, lewat, sumber_dana, aturan, ditetapkan, dibuang)
  on anggaran to setara_petugas;

-- A decree of such a programme, from the moment that its draft is frozen. One unplanned aid is a decree with one name.
create table anggaran_sk (
  sk_id uuid not null,
  anggaran_id uuid not null,
  sidik uuid not null,        -- digest of its terms and names, and of the decree before it
  penyusun_id uuid not null,  -- who froze it
  usul_id uuid,               -- the first officer's record of the signed paper
  petugas_pertama uuid,
  petugas_id uuid,            -- who confirmed it
  tanda uuid,                 -- keyed signature of the confirmed row
  waktu timestamptz not null default jam(),
  disahkan timestamptz,
  pagu bigint not null,
  terikat bigint not null,    -- all that the programme owes with this decree, in opened and planned rounds
  tanggal date,
  tanggal_musyawarah date,
  nilai integer not null,
  urutan integer not null check (urutan >= 1),
  mulai_tahap smallint not null check (mulai_tahap between 1 and 13),  -- the first round at this `nilai`
  batal boolean not null default false,  -- its names went back into the draft
  sah boolean not null default false,
  nomor text,
  keperluan text check (keperluan in ('kebakaran', 'bencana', 'pemakaman', 'berobat', 'terlantar', 'lain')),
  kode_kabkota text not null,
  primary key (sk_id, kode_kabkota),
  unique (sk_id, sah, kode_kabkota),
  foreign key (anggaran_id, kode_kabkota) references anggaran (anggaran_id, kode_kabkota),
  constraint anggaran_sk_usul foreign key (usul_id, petugas_pertama, anggaran_id, kode_kabkota)
    references usul_tindakan (usul_id, petugas_id, tentang_id, kode_kabkota),
  constraint anggaran_sk_pagu check (terikat between 0 and pagu),
  constraint anggaran_sk_dua_orang check (petugas_id <> petugas_pertama and petugas_id <> penyusun_id),
  constraint anggaran_sk_utuh check (not (sah and batal)
    and num_nonnulls(usul_id, petugas_pertama, petugas_id, tanda, disahkan, tanggal, nomor) = case when sah then 7 else 0 end)
);
select sebar('anggaran_sk', 'kode_kabkota');
-- Each decree counts all before it, so two that are made at once can't both fit into the same budget.
create unique index anggaran_sk_urutan on anggaran_sk (anggaran_id, urutan, kode_kabkota) where not batal;
alter table anggaran_sk enable row level security;
-- Its sums count protected people, so the program reads it as the system, and decides what to show.
create policy baca on anggaran_sk for select using (dalam_lingkup(kode_kabkota, null) and likely(peran_sesi() = 'sistem'));
create policy buat on anggaran_sk for insert with check (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem' and not sah and baru_saja(waktu));
create policy ubah on anggaran_sk for update using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem' and not sah and not batal)
  with check (batal or petugas_id = petugas_sesi() and diakui_sesi() and baru_saja(disahkan));
create policy hapus_orang on anggaran_sk for update to setara_pekerja using (menghapus());
grant update (nomor) on anggaran_sk to setara_pekerja;
grant select on anggaran_sk to setara_petugas, setara_nasional, setara_pekerja;
grant insert, update (usul_id, petugas_pertama, petugas_id, tanda, disahkan, tanggal, tanggal_musyawarah, batal, sah, nomor)
  on anggaran_sk to setara_petugas;

-- A row of a decree's annex. It gives a place, changes it or ends it, in some rounds.
create table anggaran_nama (
  nama_id uuid not null,
  anggaran_id uuid not null,
  sk_id uuid,                 -- null: in the draft
  keluarga_id uuid not null,  -- the individu_id when no family is known
  individu_id uuid not null,  -- the payee
  ganti_id uuid,              -- the family or person whose place it changes or ends; null: a new place
  petugas_id uuid not null,   -- its author
  versi integer not null,     -- of the payee's name, NIK and address
  nilai integer check (nilai > 0),  -- null: the programme's rate
  mulai_tahap smallint not null,
  sampai_tahap smallint not null,
  berjalan boolean not null,  -- false: the place ends
  rekening_enc bytea,         -- bank and account number, under the payee's key
  kode_desa text not null check (kode_desa ~ '^[0-9]{10}$'),
  kode_kabkota text not null,
  primary key (nama_id, kode_kabkota),
  foreign key (anggaran_id, kode_kabkota) references anggaran (anggaran_id, kode_kabkota),
  foreign key (sk_id, kode_kabkota) references anggaran_sk (sk_id, kode_kabkota),
  constraint anggaran_nama_utuh check (mulai_tahap between 1 and sampai_tahap and sampai_tahap <= 12 and (berjalan or ganti_id is not null))
);
select sebar('anggaran_nama', 'kode_kabkota');
create index anggaran_nama_program on anggaran_nama (anggaran_id, ganti_id);
create index anggaran_nama_keluarga on anggaran_nama (keluarga_id);
create index anggaran_nama_orang on anggaran_nama (individu_id);
alter table anggaran_nama enable row level security;
create policy baca on anggaran_nama for select using (dalam_lingkup(kode_kabkota, null) and likely(peran_sesi() = 'sistem'));
create policy buat on anggaran_nama for insert with check (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem' and sk_id is null and petugas_id is not null);
create policy bekukan on anggaran_nama for update using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem' and sk_id is null)
  with check (sk_id is not null);
create policy hapus on anggaran_nama for delete using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem' and sk_id is null);
grant select on anggaran_nama to setara_petugas, setara_nasional, setara_pekerja;
grant insert, delete, update (sk_id) on anggaran_nama to setara_petugas;

-- A round of such a programme that has been opened. Its lines are in `hak`.
create table anggaran_tahap (
  program text not null,
  periode text not null check (periode ~ '^[0-9]{4}-(0[1-9]|1[0-2])$'),  -- its first month
  jatuh_tempo date not null,
  waktu timestamptz not null default jam(),
  sk_id uuid,  -- the last decree when it was opened
  sah boolean not null default true check (sah),
  kode_kabkota text not null,
  primary key (program, periode, kode_kabkota),
  foreign key (program, kode_kabkota) references anggaran (program, kode_kabkota),
  constraint anggaran_tahap_sah foreign key (sk_id, sah, kode_kabkota) references anggaran_sk (sk_id, sah, kode_kabkota)
);
select sebar('anggaran_tahap', 'kode_kabkota');
alter table anggaran_tahap enable row level security;
create policy baca on anggaran_tahap for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on anggaran_tahap for insert with check (
  dalam_lingkup(kode_kabkota, null) and baru_saja(waktu) and program = current_setting('app.anggaran', true) and diakui_sesi()
  and sk_id is not null);
grant select on anggaran_tahap to setara_petugas, setara_nasional, setara_pekerja;
grant insert on anggaran_tahap to setara_petugas;

-- A regency's officers write the ledger only for these programmes.
alter policy buat on putaran to setara_nasional, setara_pekerja;
alter policy buat on hak to setara_nasional, setara_pekerja;
create policy buat_anggaran on putaran for insert to setara_petugas with check (dalam_lingkup(kode_kabkota, null)
  and program = current_setting('app.anggaran', true) and program ~ '^D[0-9]{4}([0-9]{6})?_[0-9]{4}_' and diakui_sesi());
create policy buat_anggaran on hak for insert to setara_petugas with check (dalam_lingkup(kode_kabkota, null)
  and program = current_setting('app.anggaran', true) and program ~ '^D[0-9]{4}([0-9]{6})?_[0-9]{4}_' and diakui_sesi());
grant insert on putaran, hak to setara_petugas;

-- Each time that a round's line went out on a bank file or a signature sheet.
create table anggaran_keluar (
  holder_id uuid not null,   -- the family or person
  nama_id uuid not null,
  laporan_id uuid,           -- the reported failure that let it go out again
  petugas_id uuid not null,
  waktu timestamptz not null default jam(),
  jumlah integer not null check (jumlah > 0),  -- what the decrees owed for it then
  urutan smallint not null check (urutan >= 1),
  terpisah boolean not null, -- on the head's own list
  program text not null,
  periode text not null,
  lewat text not null check (lewat in ('tunai', 'bank')),
  kode_kabkota text not null,
  primary key (program, periode, holder_id, urutan, kode_kabkota),
  foreign key (program, periode, kode_kabkota) references anggaran_tahap (program, periode, kode_kabkota)
);
select sebar('anggaran_keluar', 'kode_kabkota');
-- A decree's row lets a line go out once in a round, and so does each failure.
create unique index anggaran_keluar_sekali on anggaran_keluar (nama_id, periode, kode_kabkota) where laporan_id is null;
create unique index anggaran_keluar_lagi on anggaran_keluar (laporan_id, periode, kode_kabkota) where laporan_id is not null;
alter table anggaran_keluar enable row level security;
create policy baca on anggaran_keluar for select using (dalam_lingkup(kode_kabkota, null) and likely(peran_sesi() = 'sistem'));
create policy buat on anggaran_keluar for insert with check (dalam_lingkup(kode_kabkota, null) and baru_saja(waktu)
  and program = current_setting('app.anggaran', true) and petugas_id = petugas_sesi() and diakui_sesi());
grant select on anggaran_keluar to setara_petugas, setara_nasional, setara_pekerja;
grant insert on anggaran_keluar to setara_petugas;
