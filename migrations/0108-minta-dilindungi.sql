-- squawk-ignore-file ban-drop-constraint
-- Somebody whom the register knows asks for secrecy or a chosen name. The wish is a note on the case until an officer grants it.
alter table catatan drop constraint catatan_jenis_check;
alter table catatan add constraint catatan_jenis_check
  check (jenis in ('pernyataan', 'jawaban', 'bukti', 'belum_selesai', 'dikecualikan', 'perlindungan')) not valid;
