-- A removal that was proposed while BPJS's list with its person waited for the head. The person is told only afterwards,
-- and without that notice no end can be confirmed (pbi_setuju_diberitahu).
alter table pbi add column menunggu_daftar boolean not null default false;
create index pbi_menunggu_daftar on pbi (kode_kabkota) where menunggu_daftar;
create policy lanjut on pbi for update to setara_pekerja
  using (dalam_lingkup(kode_kabkota, null)) with check (not menunggu_daftar);
grant update (menunggu_daftar) on pbi to setara_pekerja;
