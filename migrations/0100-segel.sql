-- Protection in the row policies. No policy may read a table, so the rows about a person carry a copy of how far she is
-- hidden, `segel`: 0 not at all; 1 she has moved to another regency; 2 she is sealed. A session reads up to the level
-- in `app.segel` (src/platform/db/protection.ts). The village reads level 0, so that both look the same to it.
-- An earlier version of the program sets no level, and reads as it did.
-- `not in` comes first: it answers for nearly every row, and the planner expects that without statistics.
create function segel_tampak(segel smallint) returns boolean language sql stable parallel safe
  return segel not in (1, 2) or segel <= coalesce(nullif(current_setting('app.segel', true), ''), '2')::smallint;

-- The session's own list holds a sealed person whom it has just entered.
alter policy lingkup on individu using (
  dalam_lingkup(kode_kabkota, kode_desa) and (not oleh_pendamping() or individu_id = any (individu_sesi()))
  and peran_sesi() not in ('provinsi', 'penandatangan', 'auditor')
  and (protection_level <> 'tersegel' or peran_sesi() <> 'mitra'
    and (coalesce(current_setting('app.segel', true), '') not in ('0', '1')
      or strpos(current_setting('app.individu', true), individu_id::text) > 0))
  and (status_hidup <> 'pindah' or coalesce(current_setting('app.segel', true), '') <> '0'));

-- Gives a table the column, and adds it to the policies by which the table is read. Call it after those were made.
-- The table needs an index on the column that its rows follow: see tulis_segel().
create function pasang_segel(tabel regclass) returns void language plpgsql as $$
declare
  p record;
begin
  execute format('alter table %s add column if not exists segel smallint not null default 0', tabel);
  for p in select polname, pg_get_expr(polqual, polrelid) as syarat from pg_policy
      where polrelid = tabel and polcmd in ('r', '*') and polname <> 'penelaah_baca'
        and pg_get_expr(polqual, polrelid) !~ 'segel_tampak\(segel\)' loop
    execute format('alter policy %I on %s using (%s and segel_tampak(segel))', p.polname, tabel, p.syarat);
  end loop;
  -- There ikuti_segel() has its caller's rights; runUnscoped() sets level 3 for that one statement.
  if exists (select from pg_extension where extname = 'citus') then
    execute format('grant update (segel), select (%s) on %s to setara_petugas, setara_nasional, setara_pekerja',
      (select string_agg(attname, ', ') from pg_attribute where attrelid = tabel
        and attname in ('segel', 'kode_kabkota', 'individu_id', 'keluarga_id', 'perkara_id')), tabel);
    execute format('drop policy if exists segel on %s', tabel);
    execute format($p$create policy segel on %s for update
      using (current_setting('app.segel', true) = '3' and dalam_lingkup(kode_kabkota, null))$p$, tabel);
  end if;
end $$;
revoke execute on function pasang_segel(regclass) from public;

-- What the other regency has said of a move is stored there, where her level does not reach.
alter policy baca on pindah using (dalam_lingkup(kode_kabkota, null)
  or segel_tampak(2::smallint) and (dalam_lingkup(kode_kabkota_asal, null) or dalam_lingkup(kode_kabkota_tujuan, null)));
create index if not exists pindah_orang on pindah (individu_id);
create index if not exists bukaan_darurat_orang on bukaan_darurat (individu_id);
create index if not exists kunjungan_keluarga_semua on kunjungan_keluarga (keluarga_id);

do $$
declare
  tabel regclass;
begin
  foreach tabel in array array['individu_versi', 'nik_indeks', 'keluarga', 'anggota_keluarga', 'hunian', 'desil',
      'kematian_keterangan', 'perkara', 'peristiwa', 'catatan', 'foto', 'kabar', 'sms_tujuan', 'persetujuan',
      'perlindungan', 'peristiwa_penting', 'surat_terdaftar', 'kepesertaan', 'perawatan', 'pembayaran',
      'anomali_individu', 'pindah', 'paraf', 'kelayakan', 'kunjungan_keluarga',
      'bukaan_darurat', 'izin_penyerahan']::regclass[] loop
    perform pasang_segel(tabel);
  end loop;
end $$;

-- Sets `segel` in the rows of some people, cases or families. Only ikuti_segel() has a use for it.
create function tulis_segel(kabkota text, kolom text, ids uuid[], taraf smallint) returns void language plpgsql as $$
declare
  tabel regclass;
begin
  if cardinality(ids) = 0 then return; end if;
  -- A row follows its case where it must have one; otherwise its person or its family. A name that ends in a number is
  -- a cluster's part of a table.
  for tabel in select a.attrelid from pg_attribute a join pg_class c on c.oid = a.attrelid
      where a.attname in ('segel', 'perkara_id', kolom) and c.relkind = 'r' and c.relnamespace = 'public'::regnamespace
        and c.relname !~ '_[0-9]+$' and c.relname not in ('nik_indeks', 'perkara')
        and (c.relname <> 'anggota_keluarga' or kolom = 'individu_id')
      group by a.attrelid
      having array_agg(a.attname::text) @> array['segel', kolom]
        and bool_or(a.attname = 'perkara_id' and a.attnotnull) = (kolom = 'perkara_id')
      order by a.attrelid loop
    execute format('update %s set segel = $3 where kode_kabkota = $1 and %I = any ($2) and segel <> $3', tabel, kolom)
      using kabkota, ids, taraf;
  end loop;
end $$;

-- Makes the rows about people follow what `individu` says of them. It only copies, so any session may call it.
-- `orang`, `kasus`, `rumah`: people, cases and families that got new rows; nothing is done for those not hidden.
-- `diubah`: people whose level has changed; null for all of the regency.
create function ikuti_segel(kabkota text, orang uuid[], kasus uuid[], rumah uuid[], diubah uuid[]) returns void
  language plpgsql security definer set search_path = pg_catalog, public as $$
declare
  taraf smallint;
  mereka uuid[];
  miliknya uuid[];
  nik bytea[];
  semua uuid[] := '{}';
  tarafnya smallint[] := '{}';
begin
  if diubah is null then
    diubah := array(select i.individu_id from public.individu i
        where i.kode_kabkota = kabkota and (i.protection_level = 'tersegel' or i.pindah_id is not null))
      || array(select a.individu_id from public.anggota_keluarga a where a.kode_kabkota = kabkota and a.segel > 0)
      || array(select p.individu_id from public.perkara p where p.kode_kabkota = kabkota and p.segel > 0);
  end if;
  if cardinality(orang) > 0 then
    diubah := diubah || array(select i.individu_id from public.individu i where i.kode_kabkota = kabkota
      and i.individu_id = any (orang) and (i.protection_level = 'tersegel' or i.pindah_id is not null));
  end if;
  if cardinality(kasus) > 0 then
    miliknya := array(select p.akar_id from public.perkara p
      where p.kode_kabkota = kabkota and p.perkara_id = any (kasus) and p.segel > 0);
    if cardinality(miliknya) > 0 then
      diubah := diubah || array(select p.individu_id from public.perkara p
        where p.kode_kabkota = kabkota and p.perkara_id = any (kasus || miliknya) and p.segel > 0);
    end if;
  end if;
  if cardinality(rumah) > 0 then
    diubah := diubah || array(select a.individu_id from public.anggota_keluarga a
      where a.kode_kabkota = kabkota and a.keluarga_id = any (rumah) and a.sampai is null and a.segel > 0);
    -- a family that all have left stays hidden until somebody joins it
    miliknya := array(select k.keluarga_id from public.keluarga k
      where k.kode_kabkota = kabkota and k.keluarga_id = any (rumah) and k.segel > 0);
    if cardinality(miliknya) > 0 then
      diubah := diubah || array(select a.individu_id from public.anggota_keluarga a
        where a.kode_kabkota = kabkota and a.keluarga_id = any (miliknya) and a.sampai is null);
    end if;
  end if;
  if cardinality(diubah) = 0 then return; end if;

  for taraf, mereka, nik in select t.taraf, array_agg(t.individu_id), array_agg(t.nik_bi)
      from (select i.individu_id, i.nik_bi,
          case when i.protection_level = 'tersegel' then 2 when i.pindah_id is not null then 1 else 0 end as taraf
        from public.individu i where i.kode_kabkota = kabkota and i.individu_id = any (diubah)) t
      group by t.taraf loop
    miliknya := array(select p.perkara_id from public.perkara p where p.kode_kabkota = kabkota and p.individu_id = any (mereka));
    miliknya := miliknya || array(select p.perkara_id from public.perkara p
      where p.kode_kabkota = kabkota and p.akar_id = any (miliknya) and p.akar_id <> p.perkara_id and p.individu_id is null);
    -- the case first: it waits for whoever is adding a step
    update public.perkara p set segel = taraf
    where p.kode_kabkota = kabkota and p.perkara_id = any (miliknya) and p.segel <> taraf;
    perform public.tulis_segel(kabkota, 'perkara_id', miliknya, taraf);
    perform public.tulis_segel(kabkota, 'individu_id', mereka, taraf);
    -- somebody without a family has a decile under their own id
    update public.desil d set segel = taraf where d.kode_kabkota = kabkota and d.keluarga_id = any (mereka) and d.segel <> taraf;
    update public.nik_indeks n set segel = taraf where n.nik_bi = any (nik) and n.individu_id = any (mereka) and n.segel <> taraf;
    if taraf = 2 then
      update public.kabar k set pembawa = 'tim'
      where k.kode_kabkota = kabkota and k.individu_id = any (mereka) and k.status = 'antre' and k.pembawa = 'desa';
    end if;
  end loop;

  -- A family is hidden as far as its least hidden member; one that is empty, as far as these who have left it.
  select array_agg(f.keluarga_id), array_agg(coalesce((select min(b.segel) from public.anggota_keluarga b
      where b.kode_kabkota = kabkota and b.keluarga_id = f.keluarga_id and b.sampai is null), f.taraf))
  into semua, tarafnya
  from (select a.keluarga_id, max(a.segel) as taraf from public.anggota_keluarga a
    where a.kode_kabkota = kabkota and a.individu_id = any (diubah) group by a.keluarga_id) f;
  for taraf, mereka in select f.t, array_agg(f.id) from unnest(semua, tarafnya) as f (id, t) group by f.t loop
    perform public.tulis_segel(kabkota, 'keluarga_id', mereka, taraf);
  end loop;
end $$;
revoke execute on function tulis_segel(text, text, uuid[], smallint), ikuti_segel(text, uuid[], uuid[], uuid[], uuid[]) from public;
grant execute on function ikuti_segel(text, uuid[], uuid[], uuid[], uuid[]) to setara_petugas, setara_nasional, setara_pekerja;
-- On a cluster no function reads rows that another role has changed in the same transaction.
do $$ begin
  if exists (select from pg_extension where extname = 'citus') then
    alter function ikuti_segel(text, uuid[], uuid[], uuid[], uuid[]) security invoker;
    grant execute on function tulis_segel(text, text, uuid[], smallint) to setara_petugas, setara_nasional, setara_pekerja;
  end if;
end $$;
