-- squawk-ignore-file ban-drop-constraint
-- The damage and the urgent needs that a disaster's list asks for.
alter table catatan drop constraint catatan_jenis_check;
alter table catatan add constraint catatan_jenis_check
  check (jenis in ('pernyataan', 'jawaban', 'bukti', 'belum_selesai', 'dikecualikan', 'perlindungan', 'arahan', 'darurat')) not valid;

-- The proposal of the first person of the family as it was listed. Registered people stay in their own families.
alter table kejadian_orang add column kepala_id uuid;

-- Which family a programme has given emergency aid, and in which distribution. The key keeps it from being given twice.
create table kejadian_bantuan (
  perkara_id uuid not null,              -- the listing of the family's payee
  anggaran_id uuid not null,
  pembagian smallint not null check (pembagian > 0),
  nama_id uuid not null,
  kode_kabkota text not null,
  constraint kejadian_bantuan_sekali primary key (perkara_id, anggaran_id, pembagian, kode_kabkota),
  constraint kejadian_bantuan_orang foreign key (perkara_id, kode_kabkota) references kejadian_orang (perkara_id, kode_kabkota)
);
select sebar('kejadian_bantuan', 'kode_kabkota');
alter table kejadian_bantuan enable row level security;
create policy baca on kejadian_bantuan for select
  using (dalam_lingkup(kode_kabkota, null) and likely(peran_sesi() = 'sistem'));
create policy buat on kejadian_bantuan for insert
  with check (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
grant select on kejadian_bantuan to setara_petugas, setara_nasional, setara_pekerja;
grant insert on kejadian_bantuan to setara_petugas;
