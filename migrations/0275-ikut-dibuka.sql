-- squawk-ignore-file ban-drop-constraint
-- Whoever is unsealed along with somebody else gets a row too. It refers to that ending, which has the word of two officers.
alter table perlindungan add column ikut_id uuid, add column ikut_pertama uuid;
create unique index perlindungan_diakhiri on perlindungan (perlindungan_id, petugas_pertama, petugas_id, hari, kode_kabkota);
alter table perlindungan add constraint perlindungan_ikut foreign key (ikut_id, ikut_pertama, petugas_id, hari, kode_kabkota)
  references perlindungan (perlindungan_id, petugas_pertama, petugas_id, hari, kode_kabkota) not valid;
alter table perlindungan drop constraint perlindungan_dua_orang;
alter table perlindungan add constraint perlindungan_dua_orang check (
  (arah = 'biasa') = (petugas_pertama is not null or num_nonnulls(ikut_id, ikut_pertama) = 2)
  and petugas_pertama <> petugas_id) not valid;
