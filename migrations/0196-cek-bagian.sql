-- On a Citus worker the public check planned its query anew for each shard of each batch. Now a connection plans it once
-- for each shard, and finds merged records by their index. Nothing changes on PostgreSQL.
do $$ begin
  if exists (select from pg_extension where extname = 'citus') then
    set local citus.multi_shard_modify_mode = 'sequential';
    create or replace function cek_status_di(kabkota text, desa text[], nama text[], lahir date[], bunyi bytea[], depan boolean[])
      returns boolean[] language plpgsql volatile security definer
      set search_path = pg_catalog, public, pg_temp set plan_cache_mode = force_generic_plan
      set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off set jit = off as $body$
    declare
      tabel text;
      daerah text[];
      nomor bigint[];
      isian text;
      tanya text;
      siapkan text;
      siap text[] := array(select s.name || s.statement from pg_prepared_statements s where s.from_sql);
      dijawab bigint[];
      terdaftar bigint[] := '{}';
    begin
      for tabel, daerah, nomor, isian in
        select case when exists (select from pg_dist_placement p join pg_dist_local_group g using (groupid)
            where p.shardid = k.bagian) then 'individu_' || k.bagian else 'individu' end,
          array_agg(k.kode), array_agg(k.n),
          format('%L, %L, %L, %L, %L, %L', array_agg(k.kode), array_agg(k.d), array_agg(k.m), array_agg(k.l),
            array_agg(k.b), array_agg(k.f))
        from (select t.*, left(t.d, 4) as kode, get_shard_id_for_distribution_column('public.individu', left(t.d, 4)) as bagian
          from unnest(desa, nama, lahir, bunyi, depan) with ordinality as t (d, m, l, b, f, n)) k
        group by k.bagian
      loop
        -- `|| ''` keeps the planner from reading a whole village for the name's sound, or a regency for merged records
        tanya := format($tanya$
          with recursive seorang (n, kode, asal, individu_id, digabung_ke, masuk, tampak) as (
            select t.n, left(t.desa, 4), i.individu_id, coalesce(i.individu_id, '00000000-0000-0000-0000-000000000000'),
              i.digabung_ke, i.terdaftar_sejak is not null, i.status_hidup = 'hidup' and i.protection_level = 'biasa'
            from unnest($2, $3, $4, $5, $6) with ordinality as t (desa, nama, lahir, bunyi, depan, n)
            left join public.%1$I i on %2$s and (
              (i.kode_desa = t.desa and i.tanggal_lahir = t.lahir and i.nama_norm collate "C" >= t.nama
                and i.nama_norm collate "C" < t.nama || case when t.depan then '!' else ' ' end)
              or (i.lahir_nama_bi = t.bunyi and i.kode_desa || '' = t.desa and right(i.nama_norm, 1) = right(t.nama, 1)
                and substring(i.nama_norm from '[aiueo]') is not distinct from substring(t.nama from '[aiueo]')))
            where left(t.desa, 4) = any ($1)
            union
            select s.n, s.kode, s.asal, i.individu_id,
              i.digabung_ke, i.terdaftar_sejak is not null, i.status_hidup = 'hidup' and i.protection_level = 'biasa'
            from seorang s
            join public.%1$I i on %2$s and i.kode_kabkota || '' = s.kode
              and (i.individu_id = s.digabung_ke or i.digabung_ke = s.individu_id))
          select array_agg(o.n)
          from (select s.n from seorang s group by s.n, s.asal having bool_or(s.masuk) and bool_and(s.tampak)) o
          $tanya$, tabel, case when tabel = 'individu' then 'i.kode_kabkota = any ($1)' else 'true' end);
        if tabel = 'individu' then
          execute tanya into dijawab using daerah, desa, nama, lahir, bunyi, depan;
          terdaftar := terdaftar || dijawab;
          continue;
        end if;
        siapkan := 'prepare ' || tabel || ' (text[], text[], text[], date[], bytea[], boolean[]) as ' || tanya;
        -- The whole text is compared: a statement that the caller prepared under this name must not get the owner's rights.
        if tabel || siapkan <> all (siap) then execute siapkan; end if;
        execute 'execute ' || tabel || ' (' || isian || ')' into dijawab;
        terdaftar := terdaftar || array(select nomor[n] from unnest(dijawab) as n);
      end loop;
      return array(select n = any (terdaftar) from generate_series(1, cardinality(desa)) as n order by n);
    end $body$;
  end if;
end $$;
