-- usul_tindakan is small.
-- squawk-ignore-file constraint-missing-not-valid, disallowed-unique-constraint
alter table usul_tindakan add constraint usul_pengusul_tindakan unique (usul_id, petugas_id, tindakan, kode_kabkota);

-- Two officers have set what a place is owed for one period. The newest counts. Their request keeps their words.
create table hak_putusan (
  putusan_id uuid not null,       -- the id of the act
  tempat_id uuid not null,
  keluarga_id uuid not null,
  individu_id uuid not null,
  petugas_pertama uuid not null,  -- who asked
  petugas_id uuid not null,       -- who agreed
  tanda uuid not null,
  waktu timestamptz not null default jam(),
  nomor integer not null check (nomor > 0),
  batal boolean not null,         -- it undoes those before it
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  periode text not null check (periode ~ '^[0-9]{4}-(0[1-9]|1[0-2])$'),  -- the period's first month
  bulan text[] not null,          -- the months over which the period's own payment is spread
  nilai_enc bytea,                -- rupiah for the whole period; null: the ledger says it again
  pokok_enc bytea,                -- rupiah with which the period's own payment has gone out, or will
  semula_enc bytea,               -- rupiah before the first correction; null: unknown
  tindakan text not null default 'resolveTemuan' check (tindakan = 'resolveTemuan'),
  untuk text not null default '' check (untuk = ''),  -- a refused request has none
  kode_kabkota text not null,
  primary key (tempat_id, program, periode, nomor, kode_kabkota),
  constraint hak_putusan_sekali unique (putusan_id, kode_kabkota),
  constraint hak_putusan_utuh check ((nilai_enc is null) = (pokok_enc is null) and (batal or nilai_enc is not null)),
  constraint hak_putusan_dua_orang check (petugas_pertama <> petugas_id),
  constraint hak_putusan_diusulkan foreign key (putusan_id, petugas_pertama, tindakan, kode_kabkota)
    references usul_tindakan (usul_id, petugas_id, tindakan, kode_kabkota),
  constraint hak_putusan_tak_ditolak foreign key (putusan_id, untuk, kode_kabkota)
    references usul_tindakan (usul_id, untuk, kode_kabkota)
);
select sebar('hak_putusan', 'kode_kabkota');
create index hak_putusan_periode on hak_putusan (kode_kabkota, program, periode);
alter table hak_putusan enable row level security;
create policy baca on hak_putusan for select using (dalam_lingkup(kode_kabkota, null) and dalam_program(program));
create policy buat on hak_putusan for insert with check (dalam_lingkup(kode_kabkota, null)
  and petugas_id = petugas_sesi() and peran_sesi() in ('kepala_opd', 'verifikator') and diakui_sesi() and baru_saja(waktu));
grant select on hak_putusan to setara_petugas, setara_nasional, setara_pekerja;
grant insert on hak_putusan to setara_petugas;

-- An arrear that such a decision owes names it twice: as its authority, and by a key.
alter table susulan add column putusan_id uuid;
alter table susulan add constraint susulan_putusan foreign key (putusan_id, kode_kabkota)
  references hak_putusan (putusan_id, kode_kabkota) not valid;
create policy buat_diralat on susulan for insert to setara_petugas with check (dalam_lingkup(kode_kabkota, null)
  and peran_sesi() in ('kepala_opd', 'verifikator') and sebab = 'disetujui' and tambahan and dasar_id = putusan_id);
