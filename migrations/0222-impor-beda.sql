-- How many rows of a file are new, the same or changed, and the numbers of the first new ones.
alter table impor add column ringkasan jsonb;
grant update (ringkasan) on impor to setara_petugas, setara_nasional, setara_pekerja;
-- A person sent it on a page, so proposals that differ from the register wait until she has seen that.
alter table impor add column lewat_halaman boolean;

-- What a file's row says otherwise than the register. Once the file is stored, what it could not apply is work.
create table impor_beda (
  impor_id uuid not null,
  baris integer not null,
  hal text not null check (hal in ('baru', 'mungkin', 'ragu', 'lengkap', 'bantuan', 'anak',
    'keluarga', 'alamat', 'data', 'meninggal', 'pindah', 'hidup', 'sendiri')),
  individu_id uuid not null,
  beda_id uuid not null,                 -- shared by the rows of one event
  isi_enc bytea,                         -- the values before and after, under the person's key
  tenggat timestamptz,                   -- null while it is no work
  hasil text check (hasil in ('sama', 'lain', 'diterapkan', 'diabaikan', 'dibatalkan')),
  pengganti_id uuid,                     -- the later import that says something newer
  ditarik boolean not null default false, -- its file was taken back
  kode_desa text not null check (kode_desa ~ '^[0-9]{10}$'),
  kode_kabkota text not null,            -- of the person
  primary key (impor_id, baris, hal, individu_id, kode_kabkota)
);
select sebar('impor_beda', 'kode_kabkota');
create index impor_beda_orang on impor_beda (individu_id);
create index impor_beda_peristiwa on impor_beda (beda_id);
create index impor_beda_tenggat on impor_beda (tenggat) where tenggat is not null;
alter table impor_beda enable row level security;
create policy lingkup on impor_beda using (dalam_lingkup(kode_kabkota, kode_desa)
  and likely(peran_sesi() in ('operator_desa', 'verifikator', 'kepala_opd', 'admin_kabkota', 'pusdatin', 'sistem')));
grant select, insert, delete, update (isi_enc, tenggat, hasil, pengganti_id, ditarik) on impor_beda
  to setara_petugas, setara_nasional, setara_pekerja;
select pasang_segel('impor_beda');
