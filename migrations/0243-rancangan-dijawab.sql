-- A draft of a programme's numbers is answered in public. Its outcome is not stored: it follows from what was published.
alter table rancangan add column dijaga_sejak timestamptz;
comment on column rancangan.dijaga_sejak is 'For a draft of an earlier version: what was published before this moment is never held.';
update rancangan set dijaga_sejak = jam();

-- What was said in public about a programme's drafts, and the numbers that its files had. Rows are only added.
create table rancangan_catatan (
  catatan_id uuid primary key,
  program text not null check (program ~ '^[A-Z][A-Z0-9_]{1,23}$'),
  urutan integer not null,
  jenis text not null check (jenis in ('jawaban', 'ditarik', 'sebab', 'berkas')),
  rancangan_id uuid,                     -- the draft that is answered or withdrawn
  putusan_id uuid,                       -- the early decision that is explained: a publication, or a row of the kind berkas
  isi text check (isi ~ '\S'),
  versi jsonb,                           -- the numbers in each of the programme's files
  kode_wilayah text not null,            -- the writer's regency; '': the ministry, or a job
  petugas_id uuid,
  waktu timestamptz not null default jam(),
  constraint rancangan_catatan_urutan unique (program, urutan),
  constraint rancangan_catatan_isi check ((rancangan_id is not null) = (jenis in ('jawaban', 'ditarik'))
    and (putusan_id is not null) = (jenis = 'sebab')
    and (versi is not null) = (jenis = 'berkas') and (isi is null) = (jenis = 'berkas')),
  constraint rancangan_catatan_pemilik foreign key (rancangan_id, kode_wilayah)
    references rancangan (rancangan_id, kode_wilayah)
);
select sebar('rancangan_catatan');
alter table rancangan_catatan enable row level security;
create policy baca on rancangan_catatan for select using (true);
create policy buat on rancangan_catatan for insert with check (baru_saja(waktu) and case
  when peran_sesi() = 'sistem' then jenis = 'berkas'
  when kode_wilayah = '' then petugas_id = petugas_sesi()
    and (peran_sesi() = 'menteri' or peran_sesi() = 'pusdatin' and jenis <> 'sebab')
  else petugas_id = petugas_sesi() and peran_sesi() in ('kepala_opd', 'penandatangan') and dalam_lingkup(kode_wilayah, null) end);
grant select, insert on rancangan_catatan to setara_petugas, setara_nasional, setara_pekerja;
-- Citus locks the table that a key refers to, which needs this right. The policy still lets no job open a draft.
grant insert on rancangan to setara_pekerja;

-- Published numbers are no secret; who signed them stays inside.
grant select (catatan_id, program, urutan, jenis, rancangan_id, putusan_id, isi, versi, kode_wilayah, waktu)
  on rancangan_catatan to setara_publik;
grant select (program_nilai_id, program, nama, nilai, mulai, waktu) on program_nilai to setara_publik;
grant select (angka_daerah_id, program, nama, nilai, mulai, waktu, kode_kabkota) on angka_daerah to setara_publik;

-- Which of these records belong to a customary community, for the simulation of a draft. The ministry and the regent may not read
-- the table, which also says who lives in a shelter.
create function anggota_adat(ids uuid[], kabkota text[]) returns uuid[]
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
declare
  sendiri text[] := array(select k from unnest(kabkota) k where public.dalam_lingkup(k, null)
    and public.peran_sesi() in ('pusdatin', 'menteri', 'penandatangan', 'kepala_opd', 'verifikator'));
  anggota uuid[];
begin
  select array_agg(m.individu_id) into anggota from public.anggota_kelompok m
  join public.kelompok g on g.kelompok_id = m.kelompok_id and g.kode_kabkota = m.kode_kabkota
  where m.kode_kabkota = any (sendiri) and m.individu_id = any (ids) and m.sampai is null and g.jenis_kelompok = 'komunitas_adat';
  return coalesce(anggota, '{}');
end $$;
revoke execute on function anggota_adat from public;
grant execute on function anggota_adat to setara_petugas, setara_nasional;
