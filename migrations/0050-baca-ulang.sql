-- squawk-ignore-file ban-drop-constraint
-- A source may tell a range of welfare tenths, such as 6-10. `desil` is then the lowest one.
alter table desil add column desil_sampai smallint; -- the highest tenth of a range; null: exactly `desil`
alter table desil add constraint desil_rentang
  check (desil_sampai is null or (desil is not null and desil_sampai > desil and desil_sampai <= 10)) not valid;
alter table fakta_keluarga add column desil_sampai smallint;

-- A file that is sent again mends what an earlier reading of it stored wrongly.
alter table impor add column sidik_lama bytea; -- the `sidik_bi` that the same file had under the earlier reading

-- What such an import mended in the record of a row, and what it leaves to an officer.
create table impor_ralat (
  impor_id uuid not null,
  baris integer not null,
  hal text not null
    check (hal in ('diperbaiki', 'tetap', 'bantuan', 'dikeluarkan', 'pergi', 'bukan_orang', 'tak_disimpan')),
  kolom text not null,                   -- 'disabilitas tanggal_lahir': names, never values
  individu_id uuid not null,
  perkara_id uuid,                       -- the open proposal that the earlier reading made
  kode_kabkota text not null,            -- of the import
  primary key (impor_id, baris, hal, kolom, kode_kabkota),
  foreign key (impor_id, kode_kabkota) references impor (impor_id, kode_kabkota)
);
select sebar('impor_ralat', 'kode_kabkota');
alter table impor_ralat enable row level security;
create policy lingkup on impor_ralat using (dalam_lingkup(kode_kabkota, null));
grant select, insert on impor_ralat to setara_petugas, setara_nasional, setara_pekerja;

-- The administrator who imports a register also takes out whom a wrong reading of it brought in.
alter table peristiwa_penting drop constraint peristiwa_penting_peran;
alter table peristiwa_penting add constraint peristiwa_penting_peran check (
  peran in ('operator_desa', 'petugas_lapangan', 'verifikator', 'sistem')
  or (peran = 'admin_kabkota' and membatalkan_id is null and tinjau_pada is null)) not valid;
