-- Each download of a payment list, with the places that were the head's to pay at that moment: a list for a bank had all
-- but these, and the head's list only these. So no place goes out on both in one month unnoticed.
create table penerima_unduhan (
  unduhan_id uuid not null,
  berkas_id uuid not null,
  tempat uuid[] not null,                -- families, or people where the programme serves persons
  pasti boolean not null,                -- false: somebody was sealed while the list was read
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (berkas_id, unduhan_id, kode_kabkota)
);
select sebar('penerima_unduhan', 'kode_kabkota');
alter table penerima_unduhan enable row level security;
create policy baca on penerima_unduhan for select using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('kepala_opd', 'sistem'));
create policy buat on penerima_unduhan for insert with check (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
grant select on penerima_unduhan to setara_petugas;
grant select, insert on penerima_unduhan to setara_pekerja;
