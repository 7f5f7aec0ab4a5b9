-- squawk-ignore-file ban-drop-not-null, constraint-missing-not-valid
-- `setara daftar` closes the public lists without officers. Opening them still takes two.
alter table daftar_kebijakan alter column penugasan_id drop not null;
alter table daftar_kebijakan alter column petugas_id drop not null;
alter table daftar_kebijakan alter column peran drop not null;
alter table daftar_kebijakan alter column tugas drop not null;
alter table daftar_kebijakan alter column penugasan_kedua_id drop not null;
alter table daftar_kebijakan alter column petugas_kedua_id drop not null;
alter table daftar_kebijakan alter column peran_kedua drop not null;
alter table daftar_kebijakan alter column tugas_kedua drop not null;
alter table daftar_kebijakan add constraint kebijakan_petugas check (
  case num_nulls(penugasan_id, petugas_id, peran, tugas, penugasan_kedua_id, petugas_kedua_id, peran_kedua, tugas_kedua)
    when 0 then true when 8 then not terbuka else false end);
create policy tutup on daftar_kebijakan for insert to setara_pekerja
  with check (dalam_lingkup(kode_kabkota, null) and baru_saja(waktu));
grant insert (kebijakan_id, urutan, terbuka, dasar, peran, peran_kedua, waktu, kode_kabkota) on daftar_kebijakan to setara_pekerja;
