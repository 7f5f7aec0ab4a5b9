-- What becomes of a stored file (src/platform/keys/file-store.ts). A file of an earlier version has no row until an erasure
-- reaches it: it never expires, and its key follows from its name.
create table berkas_aturan (
  nama text primary key,
  aturan text,                           -- what it was stored as
  kunci_id uuid,                         -- the subject of its own key; null once it is destroyed
  kedaluwarsa timestamptz,               -- an upload that no act takes is deleted then, a withheld scan destroyed
  nasib text,                            -- what an erasure did to it
  check (aturan in ('personKey', 'expires', 'rewritten', 'destroyed', 'nobody')),
  check (nasib in ('ditulis_ulang', 'ditahan', 'dimusnahkan')),
  constraint berkas_aturan_kunci check ((kunci_id is null) = (nasib is not distinct from 'dimusnahkan')),
  constraint berkas_aturan_ditahan check (nasib is distinct from 'ditahan' or kedaluwarsa is not null)
);
select sebar('berkas_aturan', 'nama');
create index berkas_aturan_kedaluwarsa on berkas_aturan (kedaluwarsa) where kedaluwarsa is not null;
alter table berkas_aturan enable row level security;
create policy baca on berkas_aturan for select using (true);
create policy buat on berkas_aturan for insert with check (true);
create policy ubah on berkas_aturan for update using (peran_sesi() = 'sistem');
create policy hapus on berkas_aturan for delete using (peran_sesi() = 'sistem' and nasib is null and kedaluwarsa < jam());
grant select, insert, delete, update (aturan, kunci_id, kedaluwarsa, nasib) on berkas_aturan to setara_pekerja;

-- Erasure and expiry are acts of the system.
create policy musnah on berkas for delete using (peran_sesi() = 'sistem');

-- An act took this upload, under the declaration of its field. From then on the file does not expire.
create table berkas_dipakai (
  nama text not null,
  peristiwa_id uuid not null,
  aturan text not null check (aturan in ('rewritten', 'destroyed', 'nobody')),
  petugas_id uuid,
  kode_kabkota text not null,
  primary key (nama, peristiwa_id, kode_kabkota)
);
select sebar('berkas_dipakai', 'kode_kabkota');
alter table berkas_dipakai enable row level security;
create policy baca on berkas_dipakai for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on berkas_dipakai for insert with check (petugas_id is not distinct from petugas_sesi());
grant select on berkas_dipakai to setara_pekerja;
grant insert on berkas_dipakai to setara_petugas, setara_nasional, setara_pekerja;

-- `kunci_id`: the subject of the file's key; null while that is the row's own id, as in earlier versions. `dihapus_pada`: when
-- an erasure last took somebody out of the file.
alter table impor add column kunci_id uuid, add column dihapus_pada timestamptz;
grant update (kunci_id, dihapus_pada, nama_berkas) on impor to setara_pekerja;
alter table bpjs_berkas add column kunci_id uuid, add column dihapus_pada timestamptz;
create policy hapus_orang on bpjs_berkas for update using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
grant update (isi_enc, kunci_id, dihapus_pada) on bpjs_berkas to setara_pekerja;
