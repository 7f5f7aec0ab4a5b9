-- A file about people that an act has stored: what its approver is shown, and what taking it back needs.
create table unggahan (
  unggahan_id uuid not null,             -- the act's own id
  n bigint generated always as identity,
  tindakan text not null check (tindakan in ('recordPeserta', 'recordBerkasBpjs', 'recordDaftarBpjs', 'recordDesil',
    'recordBerkasPadan', 'uploadPenerima')),
  anggaran_id uuid,
  judul text not null,
  perbedaan jsonb,                       -- its counts and first differences
  semula jsonb not null,                 -- what it replaced, or the ids of what it made
  diulang uuid[] not null,               -- people of whom it only repeated what was stored
  petugas_id uuid not null,
  peran text not null,
  waktu timestamptz not null default jam(),
  pengusul_id uuid,                      -- the officers who took it back
  penarik_id uuid,
  tetap uuid[],                          -- whom that left as they were; null until it is done
  fakta_ditarik uuid[],                  -- its facts about aid that go
  kode_kabkota text not null,
  primary key (unggahan_id, kode_kabkota),
  constraint unggahan_dua_orang check (penarik_id is null or tindakan = 'uploadPenerima'
    or pengusul_id is not null and pengusul_id <> penarik_id)
);
select sebar('unggahan', 'kode_kabkota');
alter table unggahan enable row level security;
create policy baca on unggahan for select using (dalam_lingkup(kode_kabkota, null)
  and likely(peran_sesi() in ('sistem', 'verifikator', 'kepala_opd', 'pusdatin', 'menteri')));
create policy buat on unggahan for insert with check (dalam_lingkup(kode_kabkota, null) and baru_saja(waktu)
  and petugas_id = petugas_sesi() and peran = peran_sesi() and penarik_id is null and fakta_ditarik is null);
create policy tarik on unggahan for update to setara_petugas, setara_nasional
  using (dalam_lingkup(kode_kabkota, null) and penarik_id is null)
  with check (penarik_id = petugas_sesi() and (tindakan = 'uploadPenerima'
    or tetap is null and peran_sesi() = case peran when 'pusdatin' then 'menteri' else 'kepala_opd' end));
create policy selesai on unggahan for update to setara_pekerja using (dalam_lingkup(kode_kabkota, null) and penarik_id is not null);
grant select, insert, update (pengusul_id, penarik_id, tetap) on unggahan to setara_petugas, setara_nasional;
grant select, update (tetap, fakta_ditarik) on unggahan to setara_pekerja;

-- Deletes the deciles of a file that two officers took back, and those of `fakta_ditarik` that it stored.
create function tarik_unggahan(berkas uuid, kabkota text) returns void
language plpgsql security definer set search_path = pg_catalog, public as $$
declare
  u record;
  ids uuid[];
begin
  select x.tindakan, x.semula, x.fakta_ditarik into u from public.unggahan x
  where x.unggahan_id = berkas and x.kode_kabkota = kabkota and x.pengusul_id <> x.penarik_id;
  if not found then
    return;
  end if;
  if u.tindakan = 'recordDesil' then
    ids := array(select jsonb_array_elements_text(u.semula)::uuid);
    delete from public.desil d where d.kode_kabkota = kabkota and d.ubahan_id = any (ids);
    return;
  end if;
  ids := u.fakta_ditarik;
  if coalesce(cardinality(ids), 0) = 0 then
    return;
  end if;
  delete from public.kepesertaan f where f.kode_kabkota = kabkota and f.kepesertaan_id = any (ids) and f.sumber = 'bpjs'
    and (exists (select from public.catatan_bantuan c
        where c.catatan_id = f.catatan_id and c.kode_kabkota = kabkota and c.bundel_id = berkas)
      or exists (select from public.peristiwa e
        where e.perkara_id = f.dasar_id and e.urutan = f.dasar_urutan and e.kode_kabkota = kabkota and e.acuan = berkas));
end $$;
revoke execute on function tarik_unggahan(uuid, text) from public;
grant execute on function tarik_unggahan(uuid, text) to setara_pekerja;

-- Whose only answer of the civil registry is taken back has none again, and its file may be recorded anew.
grant delete on padan_individu to setara_pekerja;
grant update (berkas) on padan_berkas to setara_pekerja;
