-- Sample surveys that measure whom a programme misses. Their answers never change anybody's aid.
-- The new checks ask the session that writes, so they say nothing about stored rows.
-- squawk-ignore-file constraint-missing-not-valid

-- True in a session of those who run surveys: a university on the installation, or a researcher whom the office appointed.
create function oleh_peneliti() returns boolean language sql stable parallel safe
  return coalesce(current_setting('app.peran', true), '') in ('perguruan_tinggi', 'peneliti');

-- The announcement. It is public, and made before anything is drawn.
create table survei (
  survei_id uuid primary key,
  kode_wilayah text not null check (kode_wilayah ~ '^[0-9]{4}$'),
  program text not null,
  periode text not null check (periode ~ '^[0-9]{4}-(0[1-9]|1[0-2])$'), -- whose recipients the answers are compared with
  definisi text not null check (definisi ~ '\S'), -- of poor
  pelaksana text not null check (pelaksana ~ '\S'),
  komitmen text not null check (komitmen ~ '^[0-9a-f]{64}$'), -- SHA-256 of the seed
  waktu timestamptz not null default jam()
);
select sebar('survei');

-- Its results, already rounded and withheld by the disclosure rules. They are published once, with the seed.
create table survei_terbitan (
  survei_id uuid primary key references survei,
  kode_wilayah text not null,
  benih text not null,
  isi jsonb not null,
  waktu timestamptz not null default jam()
);
select sebar('survei_terbitan');

-- All areas that could be drawn. Until the draw a newer frame replaces it.
create table survei_kerangka (
  survei_id uuid not null,
  urutan integer not null,
  kerangka_id uuid not null,
  isi jsonb not null,
  kode_kabkota text not null,
  primary key (survei_id, urutan, kode_kabkota),
  unique (kerangka_id, kode_kabkota)
);
select sebar('survei_kerangka', 'kode_kabkota');

-- A drawn area.
create table survei_blok (
  survei_id uuid not null,
  blok integer not null,
  strata text not null,
  psu text not null,
  kode_desa text not null,
  peluang double precision not null check (peluang > 0 and peluang <= 1),
  kode_kabkota text not null check (kode_kabkota = left(kode_desa, 4)),
  primary key (survei_id, blok, kode_kabkota)
);
select sebar('survei_blok', 'kode_kabkota');

-- A family that was listed on foot. It has a key of its own, which is destroyed after the survey.
create table survei_cacah (
  cacah_id uuid not null,
  survei_id uuid not null,
  blok integer not null,
  nomor integer not null,
  isi_enc bytea not null,                -- the head's name and the address
  kode_kabkota text not null,
  primary key (cacah_id, kode_kabkota),
  unique (survei_id, blok, nomor, kode_kabkota),
  foreign key (survei_id, blok, kode_kabkota) references survei_blok (survei_id, blok, kode_kabkota)
);
select sebar('survei_cacah', 'kode_kabkota');

-- The families drawn in an area. This closes its listing.
create table survei_undian (
  survei_id uuid not null,
  blok integer not null,
  tercacah integer not null,
  terpilih integer[] not null,           -- their numbers in the listing
  kode_kabkota text not null,
  primary key (survei_id, blok, kode_kabkota),
  foreign key (survei_id, blok, kode_kabkota) references survei_blok (survei_id, blok, kode_kabkota)
);
select sebar('survei_undian', 'kode_kabkota');

-- What came of the visit to a drawn family. The newest row counts.
create table survei_jawaban (
  cacah_id uuid not null,
  urutan integer not null,
  kiriman_id uuid not null,              -- the act that sent it
  survei_id uuid not null,
  hasil text not null check (hasil in ('selesai', 'menolak', 'tidak_ditemui', 'bukan_keluarga')),
  miskin boolean,
  isi_enc bytea,                         -- who the members are; null without their consent to the link
  tautan uuid[] not null,                -- the people of the register who are certainly these members
  wilayah_lain text[] not null,          -- other regencies that have some of them
  kode_kabkota text not null,
  primary key (cacah_id, urutan, kode_kabkota),
  unique (cacah_id, kiriman_id, kode_kabkota),
  foreign key (cacah_id, kode_kabkota) references survei_cacah (cacah_id, kode_kabkota),
  constraint survei_jawaban_selesai check (hasil = 'selesai' or miskin is null and isi_enc is null),
  constraint survei_jawaban_setuju check (isi_enc is not null or cardinality(tautan) = 0)
);
select sebar('survei_jawaban', 'kode_kabkota');
create index survei_jawaban_survei on survei_jawaban (survei_id);

-- One of two judgements on a family that was not found for certain.
create table survei_telaah (
  cacah_id uuid not null,
  urutan integer not null,               -- of the answer
  giliran smallint not null check (giliran in (1, 2)),
  survei_id uuid not null,
  putusan text not null check (putusan in ('sama', 'tidak_ada', 'ragu')),
  individu_id uuid,
  petugas_id uuid not null,
  kode_kabkota text not null,
  primary key (cacah_id, urutan, giliran, kode_kabkota),
  constraint survei_telaah_dua_orang unique (cacah_id, urutan, petugas_id, kode_kabkota),
  constraint survei_telaah_orang check ((putusan = 'sama') = (individu_id is not null)),
  constraint survei_telaah_diakui check (diakui_sesi()),
  foreign key (cacah_id, urutan, kode_kabkota) references survei_jawaban (cacah_id, urutan, kode_kabkota)
);
select sebar('survei_telaah', 'kode_kabkota');
create index survei_telaah_survei on survei_telaah (survei_id);

-- A family that the programme may have missed, and that agreed to a visit. The office gets its name and address only.
create table tawaran (
  cacah_id uuid not null,
  isi_enc bytea not null,
  kode_desa text not null,
  waktu timestamptz not null default jam(),
  hasil text check (hasil in ('diusulkan', 'tidak_mau', 'sudah_menerima', 'tidak_ditemukan')),
  kode_kabkota text not null check (kode_kabkota = left(kode_desa, 4)),
  primary key (cacah_id, kode_kabkota)
);
select sebar('tawaran', 'kode_kabkota');

alter table survei enable row level security;
create policy baca on survei for select using (true);
create policy buat on survei for insert with check (
  oleh_peneliti() and dalam_lingkup(kode_wilayah, null) and baru_saja(waktu));
alter table survei_terbitan enable row level security;
create policy baca on survei_terbitan for select using (true);
create policy buat on survei_terbitan for insert with check (
  oleh_peneliti() and dalam_lingkup(kode_wilayah, null) and baru_saja(waktu));
grant select on survei, survei_terbitan to setara_petugas, setara_nasional, setara_pekerja, setara_publik;

-- Nobody who decides about aid can read an answer: no officer, not the ministry, and not the system, which writes the lists.
alter table survei_kerangka enable row level security;
create policy lingkup on survei_kerangka using (oleh_peneliti() and dalam_lingkup(kode_kabkota, null));
alter table survei_blok enable row level security;
create policy lingkup on survei_blok using (oleh_peneliti() and dalam_lingkup(kode_kabkota, null));
alter table survei_cacah enable row level security;
create policy lingkup on survei_cacah using (oleh_peneliti() and dalam_lingkup(kode_kabkota, null));
alter table survei_undian enable row level security;
create policy lingkup on survei_undian using (oleh_peneliti() and dalam_lingkup(kode_kabkota, null));
alter table survei_jawaban enable row level security;
create policy lingkup on survei_jawaban using (oleh_peneliti() and dalam_lingkup(kode_kabkota, null));
alter table survei_telaah enable row level security;
create policy baca on survei_telaah for select using (oleh_peneliti() and dalam_lingkup(kode_kabkota, null));
create policy buat on survei_telaah for insert with check (
  oleh_peneliti() and dalam_lingkup(kode_kabkota, null) and petugas_id = petugas_sesi());
grant select on survei_kerangka, survei_blok, survei_cacah, survei_undian, survei_jawaban, survei_telaah, tawaran
  to setara_petugas;
grant insert on survei, survei_terbitan, survei_kerangka, survei_blok, survei_cacah, survei_undian, survei_jawaban,
  survei_telaah, tawaran to setara_petugas;

-- The system reads only which keys to destroy: after the survey, or when a person is erased.
create policy hapus_kunci on survei_cacah for select to setara_pekerja using (dalam_lingkup(kode_kabkota, null));
create policy hapus_kunci on survei_jawaban for select to setara_pekerja using (dalam_lingkup(kode_kabkota, null));
create policy hapus_kunci on survei_telaah for select to setara_pekerja using (dalam_lingkup(kode_kabkota, null));
grant select (cacah_id, survei_id, kode_kabkota) on survei_cacah to setara_pekerja;
grant select (cacah_id, tautan, kode_kabkota) on survei_jawaban to setara_pekerja;
grant select (cacah_id, individu_id, kode_kabkota) on survei_telaah to setara_pekerja;

-- Researchers write the offers and can't read them: they would learn who receives nothing.
alter table tawaran enable row level security;
create policy baca on tawaran for select using (
  dalam_lingkup(kode_kabkota, kode_desa) and peran_sesi() in ('petugas_lapangan', 'verifikator'));
create policy buat on tawaran for insert with check (
  oleh_peneliti() and dalam_lingkup(kode_kabkota, null) and hasil is null and baru_saja(waktu));
create policy ubah on tawaran for update
  using (dalam_lingkup(kode_kabkota, kode_desa) and peran_sesi() in ('petugas_lapangan', 'verifikator') and hasil is null)
  with check (dalam_lingkup(kode_kabkota, kode_desa));
grant update (hasil) on tawaran to setara_petugas;

-- And who can read the answers writes none of the facts that aid is decided from.
alter table individu add constraint individu_bukan_survei check (not oleh_peneliti()) not valid;
alter table keluarga add constraint keluarga_bukan_survei check (not oleh_peneliti()) not valid;
alter table anggota_keluarga add constraint anggota_keluarga_bukan_survei check (not oleh_peneliti()) not valid;
alter table hunian add constraint hunian_bukan_survei check (not oleh_peneliti()) not valid;
alter table kepesertaan add constraint kepesertaan_bukan_survei check (not oleh_peneliti()) not valid;
