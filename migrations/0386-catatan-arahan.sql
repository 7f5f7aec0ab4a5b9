-- squawk-ignore-file ban-drop-constraint
-- A verifier tells the visitor how to approach a house about which an alarm was raised.
alter table catatan drop constraint catatan_jenis_check;
alter table catatan add constraint catatan_jenis_check
  check (jenis in ('pernyataan', 'jawaban', 'bukti', 'belum_selesai', 'dikecualikan', 'perlindungan', 'arahan')) not valid;
