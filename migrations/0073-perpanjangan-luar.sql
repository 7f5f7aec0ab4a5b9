-- squawk-ignore-file ban-drop-function
-- On a cluster a policy may not read a table, not even through a function, so no window could be extended there.
-- A key asks whether the ministry is absent, as in pencatatan. The default fills it for the previous version too.
alter table perpanjangan add column pihak_luar text;
alter table perpanjangan alter column pihak_luar set default case when peran_sesi() = 'kepala_opd' then 'kementerian' end;
alter table perpanjangan add constraint perpanjangan_luar foreign key (pihak_luar)
  references pihak_luar (pihak) on delete set null not valid;
alter policy catat on perpanjangan with check (
  peran_sesi() = 'kepala_opd' and peran = 'kepala_opd' and petugas_id = petugas_sesi() and baru_saja(waktu)
  and pihak_luar = 'kementerian' and dalam_lingkup(kode_wilayah, null));
drop function perpanjangan_dicatat();
