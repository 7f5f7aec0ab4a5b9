-- The indicators (docs/reference/indicators.md), and what was missing to count them.
-- The new columns are empty, so their checks hold for every stored row and need no scan.
-- squawk-ignore-file prefer-bigint-over-smallint, prefer-bigint-over-int

-- The figures of a finished month or quarter. A job writes them once. Only what may be published is stored: whole tens.
create table indikator (
  periode text not null check (periode ~ '^[0-9]{4}-(0[1-9]|1[0-2]|T[1-4])$'),
  kode text not null,                    -- '': no figure, it says that the month was counted
  kode_wilayah text not null check (kode_wilayah ~ '^([0-9]{2}){0,2}$'),
  program text not null,                 -- '': all
  kelompok text not null,                -- a group, channel or route; '': everybody
  bagian integer not null,
  dari integer not null,
  dihitung timestamptz not null,         -- what was recorded later is not in it
  kode_kabkota text not null,            -- 0000: a province or the nation
  primary key (periode, kode_wilayah, kode, program, kelompok, kode_kabkota),
  constraint indikator_puluhan check (bagian between 0 and dari and bagian % 10 = 0 and dari % 10 = 0),
  constraint indikator_kelompok check (kelompok = '' or periode like '%T%')
);
select sebar('indikator', 'kode_kabkota');
create index indikator_tempat on indikator (kode_wilayah, periode);

alter table indikator enable row level security;
create policy baca on indikator for select using (dalam_lingkup(kode_kabkota, null));
-- the month or quarter must be over: two versions of it would reveal what happened between them
create policy buat on indikator for insert with check (periode < to_char(jam() at time zone 'Asia/Jakarta',
  case when periode like '%T%' then 'YYYY-"T"Q' else 'YYYY-MM' end));
grant select, insert on indikator to setara_pekerja;

-- All figures of a place.
create function indikator_wilayah(wilayah text)
  returns table (periode text, kode text, kode_wilayah text, program text, kelompok text, bagian integer, dari integer,
    dihitung timestamptz)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
begin
  return query
    select a.periode, a.kode, a.kode_wilayah, a.program, a.kelompok, a.bagian, a.dari, a.dihitung from public.indikator a
    where a.kode_wilayah = wilayah order by a.periode desc, a.kode, a.program, a.kelompok;
end $$;
-- One month or quarter of a place and of the places inside it. Without `dipilih`, every indicator.
create function indikator_periode(masa text, wilayah text, dipilih text[])
  returns table (periode text, kode text, kode_wilayah text, program text, kelompok text, bagian integer, dari integer,
    dihitung timestamptz)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
begin
  return query
    select a.periode, a.kode, a.kode_wilayah, a.program, a.kelompok, a.bagian, a.dari, a.dihitung from public.indikator a
    where a.periode = masa and starts_with(a.kode_wilayah, wilayah) and (cardinality(dipilih) = 0 or a.kode = any (dipilih))
    order by a.kode_wilayah, a.kode, a.program, a.kelompok;
end $$;
revoke execute on function indikator_wilayah(text), indikator_periode(text, text, text[]) from public;
grant execute on function indikator_wilayah(text), indikator_periode(text, text, text[])
  to setara_publik, setara_petugas, setara_nasional, setara_pekerja;

alter table pembayaran add column jatuh_tempo date; -- the last day on which it is paid on time
alter table pembayaran add column jumlah_bulan smallint; -- how many months it is for, from `periode` on
alter table pembayaran add constraint pembayaran_bulan check (jumlah_bulan between 1 and 12) not valid;

-- What a recipient says about their own aid. Null: not answered. Rows are only added; the newest of a month counts.
create table penilaian (
  penilaian_id uuid not null,
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  individu_id uuid,                      -- aid for one person, or somebody without a family
  keluarga_id uuid,
  perkara_id uuid not null,              -- the case whose ticket was used
  urutan integer not null,               -- among that case's answers about the programme in the month
  sampai boolean not null,
  utuh boolean,
  tepat_waktu boolean,
  berguna boolean,
  kanal text not null check (kanal in ('web', 'sms')),
  waktu timestamptz not null default jam(),
  kode_desa text not null,
  kode_kabkota text not null,
  primary key (penilaian_id, kode_kabkota),
  constraint penilaian_siapa check (num_nonnulls(individu_id, keluarga_id) = 1),
  constraint penilaian_sampai check (sampai or num_nonnulls(utuh, tepat_waktu, berguna) = 0),
  constraint penilaian_individu foreign key (individu_id, kode_kabkota) references individu (individu_id, kode_kabkota),
  constraint penilaian_keluarga foreign key (keluarga_id, kode_kabkota) references keluarga (keluarga_id, kode_kabkota)
);
select sebar('penilaian', 'kode_kabkota');
create index penilaian_perkara on penilaian (perkara_id);

alter table penilaian enable row level security;
-- Nobody who hands out aid in a village learns who said what.
create policy baca on penilaian for select using (dalam_lingkup(kode_kabkota, null)
  and (peran_sesi() in ('sistem', 'kepala_opd', 'pusdatin', 'menteri') or perkara_id = any (perkara_sesi())));
create policy buat on penilaian for insert with check (dalam_lingkup(kode_kabkota, null) and baru_saja(waktu)
  and peran_sesi() in ('pembuat', 'subjek') and not oleh_pendamping() and perkara_id = any (perkara_sesi()));
grant select, insert on penilaian to setara_petugas;
grant select on penilaian to setara_nasional, setara_pekerja;
