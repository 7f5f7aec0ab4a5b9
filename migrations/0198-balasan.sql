-- Officers answer requests for help in writing. The job that sends an answer ends the request, in its writer's name.
-- squawk-ignore ban-drop-constraint
alter table pertolongan drop constraint pertolongan_hasil_check;
alter table pertolongan add constraint pertolongan_hasil_check
  check (hasil in ('terhubung', 'dikunjungi', 'dirujuk', 'bukan_bahaya', 'ditutup', 'dijawab')) not valid;
grant update (hasil, petugas_id, selesai) on pertolongan to setara_pekerja;

-- A sender's ended requests are shown with the open one.
create index pertolongan_pengirim on pertolongan (pengirim_bi);

-- False for a silence that a classifier may have guessed, until its words were read again.
alter table senyap add column ditinjau boolean not null default false;
grant update (ditinjau) on senyap to setara_pekerja;
