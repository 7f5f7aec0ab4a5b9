-- A voice or video note (src/intake/pertolongan/rekaman). It goes when its request goes. Officers have no right to this
-- table: the system reads a note for an officer who can read its request.
create table pertolongan_rekaman (
  rekaman_id uuid primary key,
  pertolongan_id uuid not null,
  isi_enc bytea not null
);
do $$ begin
  if exists (select from pg_extension where extname = 'citus') then
    perform citus_add_local_table_to_metadata('pertolongan_rekaman');
  end if;
end $$;
alter table pertolongan_rekaman add constraint pertolongan_rekaman_induk
  foreign key (pertolongan_id) references pertolongan on delete cascade;
create index pertolongan_rekaman_pesan on pertolongan_rekaman (pertolongan_id);
alter table pertolongan_rekaman enable row level security;
create policy sistem on pertolongan_rekaman to setara_pekerja using (peran_sesi() = 'sistem');
grant select, insert on pertolongan_rekaman to setara_pekerja;

-- An office's own video in sign language for one help page. It is public, and is read in pieces.
create table video_isyarat (
  halaman_panduan text not null
    check (halaman_panduan in ('awal', 'cara-kerja', 'hak', 'data', 'istilah', 'jadwal', 'kantor', 'aksesibilitas')),
  video_id uuid not null,
  jenis text not null check (jenis in ('video/mp4', 'video/webm')),
  isi bytea not null,
  transkrip text not null,
  nama_pengisyarat text not null,
  kode_kabkota text not null,
  primary key (halaman_panduan, kode_kabkota)
);
alter table video_isyarat alter column isi set storage external;
select sebar('video_isyarat', 'kode_kabkota');
alter table video_isyarat enable row level security;
create policy baca on video_isyarat for select using (true);
create policy buat on video_isyarat for insert
  with check (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'admin_kabkota');
create policy hapus on video_isyarat for delete using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'admin_kabkota');
grant select on video_isyarat to setara_petugas, setara_nasional, setara_pekerja;
grant insert, delete on video_isyarat to setara_petugas;
grant select (halaman_panduan, video_id, jenis, isi, transkrip, nama_pengisyarat, kode_kabkota) on video_isyarat to setara_publik;
