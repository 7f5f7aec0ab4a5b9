-- On a Citus cluster, what is found by a hash and belongs to no regency moves to the coordinator. Spread by that hash,
-- each regency needed each worker, and one worker that was down stopped proposals everywhere. Nothing changes on
-- PostgreSQL.
do $$ begin
  if exists (select from pg_extension where extname = 'citus') then
    perform undistribute_table('isian');
    perform undistribute_table('sms_dialog');
    perform undistribute_table('pesan_dijawab');
    perform undistribute_table('nik_indeks');
    -- Citus then commits a claim with its person, and an answered message with its case: both or neither. A form
    -- needs no such commit, because it is sent again under the same id.
    perform citus_add_local_table_to_metadata('sms_dialog');
    perform citus_add_local_table_to_metadata('nik_indeks');
  end if;
end $$;

-- kabar_ke_tim() within one regency, where a record, those merged with it and their letters all lie. Only a protected
-- person's proposal calls it. If it asked each worker, that proposal alone would fail while one is down, and the failure
-- would tell who is protected.
do $$ begin
  if exists (select from pg_extension where extname = 'citus') then
    create function kabar_ke_tim_di(kabkota text, orang uuid[]) returns void
      language plpgsql volatile set search_path = pg_catalog, public as $body$
    declare
      utama uuid[];
      tersembunyi uuid[];
    begin
      utama := array(select coalesce(i.digabung_ke, i.individu_id) from public.individu i
        where i.individu_id = any (orang) and i.kode_kabkota = kabkota);
      orang := utama || array(select i.individu_id from public.individu i
        where i.digabung_ke = any (utama) and i.kode_kabkota = kabkota);
      tersembunyi := array(select coalesce(i.digabung_ke, i.individu_id) from public.perkara p
        join public.individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
        where p.individu_id = any (orang) and right(p.jalur, 6) = 'khusus' and p.kode_kabkota = kabkota);
      if cardinality(tersembunyi) = 0 then return; end if;
      tersembunyi := tersembunyi || array(select i.individu_id from public.individu i
        where i.digabung_ke = any (tersembunyi) and i.kode_kabkota = kabkota);
      update public.kabar k set pembawa = 'tim'
      where k.individu_id = any (tersembunyi) and k.status = 'antre' and k.pembawa = 'desa' and k.kode_kabkota = kabkota;
    end $body$;
    revoke execute on function kabar_ke_tim_di(text, uuid[]) from public;
    grant execute on function kabar_ke_tim_di(text, uuid[]) to setara_petugas, setara_nasional, setara_pekerja;
  end if;
end $$;

-- The coordinator's copy of the installation's own key, so that the program starts while the worker that has the key is
-- down. Unlogged, so it is in no backup; when it is gone, the next start makes it again.
do $$ begin
  if exists (select from pg_extension where extname = 'citus') then
    create unlogged table keys.installation_key (kek_version smallint primary key, wrapped bytea not null);
    grant select, insert on keys.installation_key to setara_pekerja;
  end if;
end $$;
