-- On a Citus cluster, a table that each machine has can't be written while one is down. So what signing in and the public
-- log write moves to the coordinator, with its keys, policies and grants. Nothing changes on PostgreSQL.

-- The log is copied once, however long it is.
set local statement_timeout = 0;

do $$
declare
  moved text[] := array['tantangan', 'petugas_sesi', 'petugas_perangkat', 'petugas_token', 'petugas_undangan',
    'petugas_kunci', 'tanda_kunci', 'pendamping_sesi', 'pendamping_kunci',
    'log_sequencer', 'log_checkpoint', 'log_keadaan', 'log_selisih', 'log_tile', 'log_leaf'];
  old_place text := ' ' || 'log_sequencer'::text::regclass::oid || '$';
  new_place text;
  lifted text[];
  restored text[];
  one text;
begin
  if not exists (select from pg_extension where extname = 'citus') then return; end if;
  select array_agg(format('alter table %s drop constraint %I', conrelid::regclass, conname)),
    array_agg(format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)))
  into lifted, restored from pg_constraint
  where conrelid::regclass::text = any (moved) and (contype = 'f' or not convalidated);
  foreach one in array lifted loop execute one; end loop;
  foreach one in array moved loop perform undistribute_table(one); end loop;
  -- Citus then commits these rows together with those on the workers.
  foreach one in array moved loop perform citus_add_local_table_to_metadata(one); end loop;
  foreach one in array restored loop execute one; end loop;
  -- The sequencer takes another id of its table for a restore, and would begin a new log.
  new_place := ' ' || 'log_sequencer'::text::regclass::oid;
  update log_sequencer set tempat = regexp_replace(tempat, old_place, new_place);
end $$;

-- lepas_nik() has its caller's rights there, so in a session of one regency it finds nobody on the other workers.
do $$ begin
  if exists (select from pg_extension where extname = 'citus') then
    create or replace function lepas_nik(nik bytea[], orang uuid[]) returns void
      language plpgsql security invoker set search_path = pg_catalog, public as $body$
    declare
      kabkota text := current_setting('app.kabkota', true);
      milik bytea[];
      boleh bytea[] := array(select n.nik_bi from public.nik_indeks n
        where n.nik_bi = any (nik) and public.dalam_lingkup(n.kode_kabkota, null));
    begin
      if kabkota = '*' and session_user = 'setara_petugas' then
        raise insufficient_privilege using message = 'the nation is the ministry''s';
      end if;
      if length(kabkota) = 4 then
        milik := array(select uuid_send(i.individu_id) || i.nik_bi from public.individu i
          where i.individu_id = any (orang) and i.nik_bi is not null and i.kode_kabkota = kabkota);
      else
        milik := array(select uuid_send(i.individu_id) || i.nik_bi from public.individu i
          where i.individu_id = any (orang) and i.nik_bi is not null);
      end if;
      delete from public.nik_indeks n using unnest(nik, orang) as g (nik_bi, individu_id)
      where n.nik_bi = g.nik_bi and n.individu_id = g.individu_id and uuid_send(n.individu_id) || n.nik_bi <> all (milik)
        and n.nik_bi = any (boleh);
    end $body$;
  end if;
end $$;
