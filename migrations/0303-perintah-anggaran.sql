-- The bank files and receipt sheets of a programme made by form create orders too.
alter table perintah add column rekening_id uuid;  -- of a transfer: the row of anggaran_nama that has its account

create policy buat_anggaran on perintah_serah for insert to setara_petugas with check (dalam_lingkup(kode_kabkota, null)
  and program = current_setting('app.anggaran', true) and jenis in ('serah', 'lepas') and diakui_sesi());
create policy buat_anggaran on perintah for insert to setara_petugas with check (dalam_lingkup(kode_kabkota, null)
  and program = current_setting('app.anggaran', true) and diakui_sesi());
create policy ganti_anggaran on perintah for update to setara_petugas
  using (dalam_lingkup(kode_kabkota, null) and program = current_setting('app.anggaran', true) and diakui_sesi() and batal = 0)
  with check (batal > 0);
