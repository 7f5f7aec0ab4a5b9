-- The months in which an office has asked the absent ministry for the missing deciles.
create table permintaan_desil (
  periode text not null check (periode ~ '^[0-9]{4}-[0-9]{2}$'),
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (periode, kode_kabkota)
);
select sebar('permintaan_desil', 'kode_kabkota');
alter table permintaan_desil enable row level security;
create policy baca on permintaan_desil for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on permintaan_desil for insert with check (dalam_lingkup(kode_kabkota, null)
  and peran_sesi() in ('verifikator', 'kepala_opd') and baru_saja(waktu));
grant select on permintaan_desil to setara_petugas, setara_nasional, setara_pekerja;
grant insert on permintaan_desil to setara_petugas;
