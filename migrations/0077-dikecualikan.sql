-- squawk-ignore-file ban-drop-constraint
-- An officer who leaves a member out of a family's decision says why. The reason is a note on that member's case.
alter table catatan drop constraint catatan_jenis_check;
alter table catatan add constraint catatan_jenis_check
  check (jenis in ('pernyataan', 'jawaban', 'bukti', 'belum_selesai', 'dikecualikan')) not valid;
