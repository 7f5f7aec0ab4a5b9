-- A regency decides its own programmes. Their lines stand in penetapan_butir, and their counts and chain in
-- penetapan_program, like those of the nation; each programme has lists of its own (src/penetapan/write-daerah.ts).
-- The table of drafts has a few rows.
-- squawk-ignore-file disallowed-unique-constraint

-- The head of the office proposes a month's list, or a correction of it. That also commits to the seed of its draw.
create table usul_daerah (
  usul_daerah_id uuid not null,
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  periode text not null check (periode ~ '^[0-9]{4}-(0[1-9]|1[0-2])(\.[1-9])?$'),
  sebab text check (sebab ~ '\S'),       -- why it is corrected
  komitmen bytea not null check (octet_length(komitmen) = 32), -- SHA-256 of the seed
  pratinjau jsonb,                       -- what the list would change, as last counted; null: not counted yet
  petugas_id uuid not null,
  peran text not null default 'kepala_opd' check (peran = 'kepala_opd'),
  tugas text not null,
  waktu timestamptz not null default jam(),
  hari date not null generated always as ((waktu at time zone 'Asia/Jakarta')::date) stored,
  kode_kabkota text not null,
  primary key (usul_daerah_id, kode_kabkota),
  constraint usul_daerah_satu unique (program, periode, kode_kabkota),
  constraint usul_daerah_isi unique (program, periode, komitmen, petugas_id, kode_kabkota),
  constraint usul_daerah_perbaikan check ((length(periode) = 7) = (sebab is null)),
  constraint usul_daerah_nasional check (program not in ('DTKS', 'BPNT', 'PKH', 'PIP', 'PBI', 'BST')),
  constraint usul_daerah_bertugas foreign key (petugas_id, peran, tugas, hari, kode_kabkota)
    references penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
);
select sebar('usul_daerah', 'kode_kabkota');

-- The regent's decision: signed in, or recorded from the decree. From the first one on, the ministry's month leaves the programme out.
create table penetapan_daerah (
  penetapan_id uuid not null,
  program text not null,
  periode text not null,
  dasar text not null check (dasar ~ '\S'),
  benih text not null,
  komitmen bytea not null,
  pengusul_id uuid not null,             -- the head who proposed it
  pencatatan_id uuid,                    -- null: the regent was signed in
  pihak text not null default 'bupati' check (pihak = 'bupati'),
  petugas_id uuid not null,              -- the regent, or the head who confirmed the record
  peran text not null,
  tugas text not null,
  waktu timestamptz not null default jam(),
  hari date not null generated always as ((waktu at time zone 'Asia/Jakarta')::date) stored,
  kode_kabkota text not null,
  primary key (penetapan_id, kode_kabkota),
  constraint penetapan_daerah_satu unique (program, periode, kode_kabkota),
  constraint penetapan_daerah_isi unique (penetapan_id, program, periode, kode_kabkota),
  constraint penetapan_daerah_benih check (komitmen = sha256(convert_to(benih, 'UTF8'))),
  constraint penetapan_daerah_oleh check (case when pencatatan_id is null
    then peran = 'penandatangan' and petugas_id <> pengusul_id else peran = 'kepala_opd' end),
  constraint penetapan_daerah_diusulkan foreign key (program, periode, komitmen, pengusul_id, kode_kabkota)
    references usul_daerah (program, periode, komitmen, petugas_id, kode_kabkota),
  constraint penetapan_daerah_dicatat foreign key (pencatatan_id, pihak, kode_kabkota)
    references pencatatan (pencatatan_id, pihak, kode_kabkota),
  constraint penetapan_daerah_bertugas foreign key (petugas_id, peran, tugas, hari, kode_kabkota)
    references penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
);
select sebar('penetapan_daerah', 'kode_kabkota');

-- The list that followed from a decision. Only one list can go on from another.
create table daftar_daerah (
  program text not null,
  periode text not null,
  penetapan_id uuid not null,
  akar bytea not null check (octet_length(akar) = 32), -- as in penetapan_kabkota
  manifes text not null,                 -- likewise
  periode_lalu text check (periode_lalu < periode), -- also the ministry's last list, whose places were taken over
  sampai text,                           -- the programme's last month, as its file says now: no list holds longer
  waktu timestamptz not null default jam(),
  hari date not null generated always as ((waktu at time zone 'Asia/Jakarta')::date) stored,
  kode_kabkota text not null,
  primary key (program, periode, kode_kabkota),
  constraint daftar_daerah_terbaru unique (program, periode_lalu, kode_kabkota),
  constraint daftar_daerah_dari foreign key (penetapan_id, program, periode, kode_kabkota)
    references penetapan_daerah (penetapan_id, program, periode, kode_kabkota),
  constraint daftar_daerah_hitung foreign key (program, periode, kode_kabkota)
    references penetapan_program (program, periode, kode_kabkota)
);
select sebar('daftar_daerah', 'kode_kabkota');

alter table usul_daerah enable row level security;
create policy baca on usul_daerah for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on usul_daerah for insert with check (dalam_lingkup(kode_kabkota, null)
  and petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu) and pratinjau is null
  and coalesce(current_setting('app.belum_diakui', true), '') = '');
create policy hitung on usul_daerah for update using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
alter table penetapan_daerah enable row level security;
create policy baca on penetapan_daerah for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on penetapan_daerah for insert with check (dalam_lingkup(kode_kabkota, null)
  and petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu)
  and coalesce(current_setting('app.belum_diakui', true), '') = '');
alter table daftar_daerah enable row level security;
create policy baca on daftar_daerah for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on daftar_daerah for insert with check (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem' and baru_saja(waktu));
create policy akhiri on daftar_daerah for update using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
grant select on usul_daerah, penetapan_daerah, daftar_daerah to setara_petugas, setara_nasional, setara_pekerja;
grant insert on usul_daerah, penetapan_daerah to setara_petugas;
grant update (pratinjau) on usul_daerah to setara_pekerja;
grant insert, update (sampai) on daftar_daerah to setara_pekerja;

-- A job writes the list, and only the lines of the one list that it has named in app.daerah: `3201 2026-11 BERAS`.
do $$
declare t regclass;
begin
  foreach t in array array['penetapan_butir', 'penetapan_program', 'penetapan_nilai']::regclass[] loop
    execute format($p$create policy buat_daerah on %s for insert to setara_pekerja with check (peran_sesi() = 'sistem'
      and kode_kabkota || ' ' || periode || ' ' || program = current_setting('app.daerah', true))$p$, t);
  end loop;
end $$;
-- Here, and in penetapan_ulang, `periode` names such a list with its programme: `2026-11 BERAS`.
create policy buat_daerah on penetapan_fakta for insert to setara_pekerja with check (peran_sesi() = 'sistem'
  and kode_kabkota || ' ' || periode = current_setting('app.daerah', true));
grant insert on penetapan_butir, penetapan_program, penetapan_nilai, penetapan_fakta to setara_pekerja;
grant select on penetapan_ulang to setara_petugas;
grant update (sampai) on kelayakan_utang to setara_pekerja;

-- Numbers of its own programme that the regent changed, as program_nilai has those of the minister. They count only for a programme
-- of this regency, and never for a list that was decided before them (src/program/published-store.ts).
create table angka_daerah (
  angka_daerah_id uuid not null,         -- the id of the act
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  nama text not null check (nama ~ '^[a-z][a-z0-9_.]*$'),
  nilai integer not null check (nilai >= 0),
  mulai date not null check (extract(day from mulai) = 1),
  dasar text not null check (dasar ~ '\S'),
  pencatatan_id uuid,                    -- as in penetapan_daerah
  pihak text not null default 'bupati' check (pihak = 'bupati'),
  petugas_kedua_id uuid not null,
  peran_kedua text not null,
  petugas_id uuid not null,
  peran text not null,
  tugas text not null,
  waktu timestamptz not null default jam(),
  hari date not null generated always as ((waktu at time zone 'Asia/Jakarta')::date) stored,
  kode_kabkota text not null,
  primary key (angka_daerah_id, nama, kode_kabkota),
  constraint angka_daerah_oleh check (case when pencatatan_id is null
    then peran = 'penandatangan' and peran_kedua = 'kepala_opd' else peran = 'kepala_opd' and peran_kedua = 'verifikator' end),
  constraint angka_daerah_dua_orang check (petugas_kedua_id <> petugas_id),
  constraint angka_daerah_diusulkan foreign key (angka_daerah_id, petugas_kedua_id, peran_kedua, kode_kabkota)
    references usul_tindakan (usul_id, petugas_id, peran, kode_kabkota),
  constraint angka_daerah_dicatat foreign key (pencatatan_id, pihak, kode_kabkota)
    references pencatatan (pencatatan_id, pihak, kode_kabkota),
  constraint angka_daerah_bertugas foreign key (petugas_id, peran, tugas, hari, kode_kabkota)
    references penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
);
select sebar('angka_daerah', 'kode_kabkota');
alter table angka_daerah enable row level security;
create policy baca on angka_daerah for select using (true);
create policy buat on angka_daerah for insert with check (dalam_lingkup(kode_kabkota, null)
  and petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu));
grant select on angka_daerah to setara_petugas, setara_nasional, setara_pekerja;
grant insert on angka_daerah to setara_petugas;

-- The head opens a draft of such numbers to comments, and reads them.
alter table rancangan add column kode_wilayah text not null default ''; -- the regency whose programme it is; '': the ministry's draft
alter policy buat on rancangan with check (petugas_id = petugas_sesi() and baru_saja(waktu) and case
  when kode_wilayah = '' then peran_sesi() = 'pusdatin' else peran_sesi() = 'kepala_opd' and dalam_lingkup(kode_wilayah, null) end);
alter table rancangan add constraint rancangan_wilayah unique (rancangan_id, kode_wilayah);
alter table tanggapan add column kode_wilayah text not null default '';
alter table tanggapan add constraint tanggapan_wilayah foreign key (rancangan_id, kode_wilayah)
  references rancangan (rancangan_id, kode_wilayah) not valid;
alter policy baca on tanggapan using (case when kode_wilayah = '' then peran_sesi() in ('pusdatin', 'menteri')
  else peran_sesi() in ('kepala_opd', 'penandatangan') and dalam_lingkup(kode_wilayah, null) end);
grant insert on rancangan to setara_petugas;
grant select on tanggapan to setara_petugas;
