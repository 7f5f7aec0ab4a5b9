-- The officer who answers for a sealed person today. A job keeps it; the audit log has its history.
create table penanggung (
  individu_id uuid not null,
  petugas_id uuid,      -- null: nobody can be named
  diwakili_id uuid,     -- her usual officer, while they are away
  tenggat timestamptz,  -- until an officer has accepted
  kode_kabkota text not null,
  primary key (individu_id, kode_kabkota),
  constraint penanggung_ditunggu check (petugas_id is not null or tenggat is not null)
);
select sebar('penanggung', 'kode_kabkota');
alter table penanggung add constraint penanggung_orang
  foreign key (individu_id, kode_kabkota) references individu (individu_id, kode_kabkota);
create index penanggung_kabkota on penanggung (kode_kabkota);
alter table penanggung enable row level security;
create policy baca on penanggung for select using (
  likely(dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('verifikator', 'kepala_opd')));
create policy sistem on penanggung to setara_pekerja using (
  likely(dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem'));
-- No officer names themselves, but for a head where there is nobody else.
create policy terima on penanggung for update to setara_petugas
  using (likely(dalam_lingkup(kode_kabkota, null)
    and (petugas_id = petugas_sesi() or petugas_id is null and peran_sesi() = 'kepala_opd')))
  with check (petugas_id = petugas_sesi() and diakui_sesi());
grant select on penanggung to setara_petugas, setara_nasional;
grant update (petugas_id, tenggat) on penanggung to setara_petugas;
grant select, insert, delete, update (petugas_id, diwakili_id, tenggat) on penanggung to setara_pekerja;

-- A child who has no adult at home, for as long as that is so. The village reads none: it would tell who is away or hides.
create table pengasuhan (
  individu_id uuid not null,
  keluarga_id uuid not null,
  tenggat timestamptz not null,
  hasil text check (hasil in ('diasuh', 'dirujuk', 'belum_aman')),
  petugas_id uuid,
  dicatat_pada timestamptz,
  kode_kabkota text not null,
  primary key (individu_id, kode_kabkota),
  constraint pengasuhan_dicatat check (num_nulls(hasil, petugas_id, dicatat_pada) in (0, 3))
);
select sebar('pengasuhan', 'kode_kabkota');
alter table pengasuhan add constraint pengasuhan_orang
  foreign key (individu_id, kode_kabkota) references individu (individu_id, kode_kabkota);
create index pengasuhan_kabkota on pengasuhan (kode_kabkota);
alter table pengasuhan enable row level security;
create policy baca on pengasuhan for select using (
  likely(dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('petugas_lapangan', 'verifikator', 'kepala_opd')));
create policy sistem on pengasuhan to setara_pekerja using (
  likely(dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem'));
create policy catat on pengasuhan for update to setara_petugas
  using (likely(dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('petugas_lapangan', 'verifikator', 'kepala_opd')))
  with check (petugas_id = petugas_sesi() and baru_saja(dicatat_pada));
grant select, update (hasil, petugas_id, dicatat_pada) on pengasuhan to setara_petugas;
grant select, insert, delete on pengasuhan to setara_pekerja;

-- An abolished village code that this register has used. A case keeps its code, because its history can't change, so the
-- officers of the successors also serve under the old one.
create table desa_lama (
  kode text primary key check (kode ~ '^[0-9]{10}$'),
  penerus text[] not null,
  pasti boolean not null,  -- the list of regions names the successor; otherwise a verifier assigns the families
  tenggat timestamptz not null,
  constraint desa_lama_sedaerah check (array_to_string(penerus, '') ~ ('^(' || left(kode, 4) || '[0-9]{6})*$'))
);
select sebar('desa_lama');
alter table desa_lama enable row level security;
create policy baca on desa_lama for select using (true);
create policy sistem on desa_lama to setara_pekerja using (likely(peran_sesi() = 'sistem'));
create policy bagi on desa_lama for update to setara_petugas using (
  likely(not pasti and peran_sesi() in ('verifikator', 'kepala_opd') and dalam_lingkup(left(kode, 4), kode) and diakui_sesi()));
grant select on desa_lama to setara_petugas, setara_nasional;
grant update (penerus) on desa_lama to setara_petugas;
grant select, insert, delete, update (penerus, pasti) on desa_lama to setara_pekerja;

-- Whether an appointment in `tugas` also holds in the village `desa`, which is `lama` or one of its successors.
create function mewarisi(tugas text, desa text, lama text, penerus text[], pasti boolean) returns boolean
  language sql immutable parallel safe
  return not starts_with(desa, tugas)
    and case when desa = lama then strpos(' ' || array_to_string(penerus, ' '), ' ' || tugas) > 0 else pasti and tugas = lama end;

-- As before, and in inherited villages.
create or replace function bertugas(kabkota text) returns boolean
  language plpgsql volatile security definer set search_path = pg_catalog, public as $$
declare
  kini date := (public.jam() at time zone 'Asia/Jakarta')::date;
  oleh uuid := public.petugas_sesi();
  sebagai text := public.peran_sesi();
begin
  insert into public.penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
  select distinct oleh, sebagai, w.kode, kini, kabkota from public.penugasan g,
    unnest(g.kode_wilayah || array(select desa from public.desa_lama l, unnest(l.penerus || l.kode) desa
      where public.mewarisi(g.kode_wilayah, desa, l.kode, l.penerus, l.pasti))) w (kode)
  where g.petugas_id = oleh and g.peran = sebagai and g.mulai <= kini and (g.sampai is null or g.sampai > kini)
    and (starts_with(kabkota, g.kode_wilayah) or starts_with(g.kode_wilayah, kabkota))
  on conflict do nothing;
  if sebagai = 'verifikator' and exists (select from public.penelaah_luar l
      where l.petugas_id = oleh and l.kode_wilayah = kabkota and l.sampai > kini and public.ditelaah_sesi(l.perkara_id)) then
    insert into public.penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
    values (oleh, sebagai, kabkota, kini, kabkota) on conflict do nothing;
  end if;
  return exists (select from public.penugasan_hari h
    where h.petugas_id = oleh and h.peran = sebagai and h.hari = kini and h.kode_kabkota = kabkota);
end $$;

-- The system closes the list of an event whose decree has ended.
grant update (terbuka, pihak_luar) on kejadian to setara_pekerja;
