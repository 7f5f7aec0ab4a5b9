-- On a Citus cluster the public check runs on the worker: one trip for the questions of a batch, not four for each.
-- Citus sends the call to the machine of `kabkota`. The questions should be of regencies on that machine; others are
-- answered too, but slowly. Nothing changes on PostgreSQL.
--
-- It answers as cek_status() does (0072), with the same reads whoever is asked for. That function is no use on a worker:
-- for a machine's own rows Citus 13.2 plans a kept statement again at each run, and never frees those plans. So one
-- short statement answers all questions about one part of the table. It names that part itself, which halves its cost.
do $$ begin
  if exists (select from pg_extension where extname = 'citus') then
    create function cek_status_di(kabkota text, desa text[], nama text[], lahir date[], bunyi bytea[], depan boolean[])
      returns boolean[] language plpgsql stable security definer
      set search_path = pg_catalog, public, pg_temp set plan_cache_mode = force_generic_plan
      set enable_seqscan = off set jit = off as $body$
    declare
      tabel text;
      daerah text[];
      dijawab bigint[];
      terdaftar bigint[] := '{}';
    begin
      for tabel, daerah in
        select case when exists (select from pg_dist_placement p join pg_dist_local_group g using (groupid)
            where p.shardid = k.bagian) then 'individu_' || k.bagian else 'individu' end, array_agg(distinct k.kode)
        from (select left(d, 4) as kode, get_shard_id_for_distribution_column('public.individu', left(d, 4)) as bagian
          from unnest(desa) as d) k
        group by k.bagian
      loop
        -- `|| ''` keeps the planner from reading a whole village for the name's sound
        execute format($tanya$
          with recursive seorang (n, kode, asal, individu_id, digabung_ke, masuk, tampak) as (
            select t.n, left(t.desa, 4), i.individu_id, coalesce(i.individu_id, '00000000-0000-0000-0000-000000000000'),
              i.digabung_ke, i.terdaftar_sejak is not null, i.status_hidup = 'hidup' and i.protection_level = 'biasa'
            from unnest($2, $3, $4, $5, $6) with ordinality as t (desa, nama, lahir, bunyi, depan, n)
            left join public.%1$I i on i.kode_kabkota = any ($1) and (
              (i.kode_desa = t.desa and i.tanggal_lahir = t.lahir and i.nama_norm collate "C" >= t.nama
                and i.nama_norm collate "C" < t.nama || case when t.depan then '!' else ' ' end)
              or (i.lahir_nama_bi = t.bunyi and i.kode_desa || '' = t.desa and right(i.nama_norm, 1) = right(t.nama, 1)
                and substring(i.nama_norm from '[aiueo]') is not distinct from substring(t.nama from '[aiueo]')))
            where left(t.desa, 4) = any ($1)
            union
            select s.n, s.kode, s.asal, i.individu_id,
              i.digabung_ke, i.terdaftar_sejak is not null, i.status_hidup = 'hidup' and i.protection_level = 'biasa'
            from seorang s
            join public.%1$I i on i.kode_kabkota = any ($1) and i.kode_kabkota = s.kode
              and (i.individu_id = s.digabung_ke or i.digabung_ke = s.individu_id))
          select array_agg(o.n)
          from (select s.n from seorang s group by s.n, s.asal having bool_or(s.masuk) and bool_and(s.tampak)) o
          $tanya$, tabel) into dijawab using daerah, desa, nama, lahir, bunyi, depan;
        terdaftar := terdaftar || dijawab;
      end loop;
      return array(select n = any (terdaftar) from generate_series(1, cardinality(desa)) as n order by n);
    end $body$;
    revoke execute on function cek_status_di(text, text[], text[], date[], bytea[], boolean[]) from public;
    grant execute on function cek_status_di(text, text[], text[], date[], bytea[], boolean[]) to setara_publik;
    perform create_distributed_function('cek_status_di(text, text[], text[], date[], bytea[], boolean[])', 'kabkota',
      colocate_with => 'individu');
  end if;
end $$;
