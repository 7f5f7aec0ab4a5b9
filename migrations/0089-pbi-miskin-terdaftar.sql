-- squawk-ignore-file ban-drop-constraint
-- Somebody who is poor and on the list can be proposed for health insurance for that reason alone.
alter table pbi drop constraint pbi_sumber_pbi_check;
alter table pbi add constraint pbi_sumber_pbi_check check (sumber_pbi in (
  'miskin_terdaftar', 'phk', 'bencana', 'pensiun', 'keluarga_pekerja_meninggal', 'bayi', 'tahanan', 'ppks')) not valid;
