-- How far off the phone said that a visit's place may be, in metres. Null: unknown.
alter table verifikasi add column akurasi_m integer;
alter table verifikasi add constraint verifikasi_akurasi check (akurasi_m >= 0) not valid;
