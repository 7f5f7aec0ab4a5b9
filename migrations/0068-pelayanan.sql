-- Referral to rehabilitation and empowerment (UU 11/2009 articles 7 and 12).

-- The regency's directory: one service of one provider. A change is a new version, so that a referral keeps its provider.
create table penyedia (
  penyedia_id uuid not null,
  versi integer not null check (versi >= 1),
  peristiwa_id uuid not null,            -- from the caller: an act sent twice is stored once
  jenis_pelayanan text not null
    check (jenis_pelayanan in ('alat_bantu', 'tempat_aman', 'rehabilitasi', 'pelatihan', 'modal')),
  nama_pelayanan text not null check (nama_pelayanan ~ '\S'),
  nama_penyedia text not null check (nama_penyedia ~ '\S'),
  syarat_pelayanan text,
  kontak_penyedia text not null check (kontak_penyedia ~ '\S'), -- for officers: a shelter's address is not public
  aktif boolean not null,
  petugas_id uuid not null,
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (penyedia_id, versi, kode_kabkota),
  unique (peristiwa_id, kode_kabkota)
);
select sebar('penyedia', 'kode_kabkota');
alter table penyedia enable row level security;
create policy baca on penyedia for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on penyedia for insert with check (dalam_lingkup(kode_kabkota, null)
  and petugas_id = petugas_sesi() and baru_saja(waktu)
  and peran_sesi() in ('admin_kabkota', 'verifikator', 'kepala_opd'));
grant select on penyedia to setara_petugas, setara_nasional, setara_pekerja;
grant insert on penyedia to setara_petugas;

-- A request with its consent, which nobody can widen afterwards. The provider is the `acuan` of the step that sent it.
create table pelayanan (
  perkara_id uuid not null,
  individu_id uuid,                      -- as in the case: with it, a person's other tickets find their requests
  cara_setuju text not null check (cara_setuju in ('sendiri', 'wali', 'pendamping', 'lisan', 'tertulis')),
  -- what a provider may learn besides the name and the need
  boleh_dibagi text[] not null check (boleh_dibagi <@ array['telepon', 'alamat', 'lahir', 'nik', 'desil']),
  isi_enc bytea not null,                -- who asks for what, encrypted with the case's own key
  kode_kabkota text not null,
  primary key (perkara_id, kode_kabkota),
  constraint pelayanan_perkara foreign key (perkara_id, kode_kabkota) references perkara (perkara_id, kode_kabkota)
);
select sebar('pelayanan', 'kode_kabkota');
create index pelayanan_individu on pelayanan (individu_id) where individu_id is not null;
alter table pelayanan enable row level security;
create policy baca on pelayanan for select using (dalam_lingkup(kode_kabkota, null)
  and (perkara_tampak(perkara_id) or individu_id = any (individu_sesi())));
create policy buat on pelayanan for insert with check (dalam_lingkup(kode_kabkota, null) and perkara_tampak(perkara_id));
create policy kenali on pelayanan for update
  using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'verifikator' and individu_id is null)
  with check (dalam_lingkup(kode_kabkota, null));
grant select on pelayanan to setara_petugas, setara_nasional, setara_pekerja;
grant insert, update (individu_id) on pelayanan to setara_petugas;
