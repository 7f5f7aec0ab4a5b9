-- A reported payment needs an order. False: an earlier release stored it, and it settles what it always did.
alter table pembayaran add column perlu_perintah boolean not null default false;
-- Those of its months of which two officers have said that they were paid all the same, or that they were not paid.
alter table pembayaran add column bulan_diakui text[];
alter table pembayaran add column bulan_disangkal text[];
-- When the last of them was denied.
alter table pembayaran add column disangkal_pada timestamptz;
grant update (bulan_diakui, bulan_disangkal, disangkal_pada) on pembayaran to setara_petugas;

-- What was not paid is owed again. Either role may be the second officer.
create policy buat_temuan on susulan for insert with check (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('kepala_opd', 'verifikator') and diakui_sesi()
  and current_setting('app.bayar_ulang', true) = 'ya' and sebab in ('gagal', 'ulang', 'ditahan'));
