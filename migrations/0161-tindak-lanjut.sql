-- What a visit found about who belongs to a family. Each finding waits until an officer carries it out or refuses it.

-- It has a key of its own, so that it outlives the submission and the erasure of another member.
create table tindak_lanjut (
  tindak_lanjut_id uuid not null,
  induk_id uuid not null,                -- the first waiting finding that says the same: they end together
  terima_id uuid not null,
  jenis text not null check (jenis in ('baru', 'meninggal', 'pergi')),
  individu_id uuid not null,             -- for somebody new, a member of the family until they have a record
  keluarga_id uuid,                      -- null on the special path
  petugas_id uuid not null references petugas, -- who visited
  isi_enc bytea,                         -- the answers about the person, erased when it ends
  status text not null default 'menunggu' check (status in ('menunggu', 'dilaksanakan', 'tercatat', 'ditolak')),
  kata_enc bytea,                        -- why it was refused, or where the register has it
  waktu timestamptz not null,            -- when the submission arrived
  tenggat timestamptz,                   -- null when it has ended
  penyelesai_id uuid references petugas, -- null when the register came to say the same by another way
  selesai_pada timestamptz,
  kode_desa text not null,
  kode_kabkota text not null check (kode_kabkota = left(kode_desa, 4)),
  primary key (tindak_lanjut_id, kode_kabkota),
  foreign key (terima_id, kode_kabkota) references kiriman (terima_id, kode_kabkota),
  constraint tindak_lanjut_menunggu check ((status = 'menunggu') = (tenggat is not null)
    and (tenggat is null) = (isi_enc is null) and (tenggat is null) = (selesai_pada is not null)),
  constraint tindak_lanjut_beralasan check (status <> 'ditolak' or kata_enc is not null and penyelesai_id is not null),
  constraint tindak_lanjut_orang_lain check (penyelesai_id <> petugas_id)
);
select sebar('tindak_lanjut', 'kode_kabkota');
create index tindak_lanjut_antrean on tindak_lanjut (kode_kabkota, tenggat) where tenggat is not null;
create index tindak_lanjut_terima on tindak_lanjut (terima_id);
create index tindak_lanjut_individu on tindak_lanjut (individu_id);
create index tindak_lanjut_keluarga on tindak_lanjut (keluarga_id);

-- The village office are neighbours, and read none of it.
alter table tindak_lanjut enable row level security;
create policy baca on tindak_lanjut for select using (dalam_lingkup(kode_kabkota, kode_desa)
  and peran_sesi() in ('petugas_lapangan', 'verifikator', 'kepala_opd', 'pusdatin', 'sistem'));
create policy buat on tindak_lanjut for insert with check (dalam_lingkup(kode_kabkota, kode_desa)
  and status = 'menunggu' and peran_sesi() in ('petugas_lapangan', 'verifikator', 'kepala_opd', 'sistem'));
create policy ubah on tindak_lanjut for update
  using (dalam_lingkup(kode_kabkota, kode_desa) and tenggat is not null and peran_sesi() in ('verifikator', 'sistem'))
  with check (penyelesai_id = petugas_sesi() or peran_sesi() = 'sistem' and status = 'tercatat');
grant select on tindak_lanjut to setara_petugas, setara_nasional, setara_pekerja;
grant insert, update (individu_id, isi_enc, status, kata_enc, tenggat, penyelesai_id, selesai_pada) on tindak_lanjut
  to setara_petugas, setara_pekerja;
