-- While a worker of a Citus cluster is down, no permission or accreditation can end. The operator can then revoke the
-- keys of a partner or a companion, so the two tables that this writes move to the coordinator.

create policy cabut on mitra_kunci for update
  using (current_user = 'setara_pekerja' and (kedaluwarsa is null or kedaluwarsa > jam()))
  with check (current_user = 'setara_pekerja' and kedaluwarsa <= jam());
grant update (kedaluwarsa) on mitra_kunci to setara_pekerja;

do $$
declare
  moved text[] := array['mitra_kunci', 'pendamping_daftar'];
  lifted text[];
  restored text[];
  one text;
begin
  if not exists (select from pg_extension where extname = 'citus') then return; end if;
  select array_agg(format('alter table %s drop constraint %I', conrelid::regclass, conname)),
    array_agg(format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)))
  into lifted, restored from pg_constraint
  where contype = 'f' and array[conrelid::regclass::text, confrelid::regclass::text] && moved
    and conrelid in (select logicalrelid from pg_dist_partition);
  foreach one in array lifted loop execute one; end loop;
  foreach one in array moved loop perform undistribute_table(one); end loop;
  foreach one in array moved loop perform citus_add_local_table_to_metadata(one); end loop;
  foreach one in array restored loop execute one; end loop;
end $$;
