-- A wrong photograph of a receipt sheet is withdrawn, once. Its row and its file stay, so that nobody destroys evidence alone.
alter table anggaran_foto add column ditarik_pada timestamptz;
create policy tarik on anggaran_foto for update
  using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem' and ditarik_pada is null)
  with check (ditarik_pada is not null);
grant update (ditarik_pada) on anggaran_foto to setara_petugas;
