-- Citus can't plan a function whose body is `return ...` and reads a table: on a cluster no window could be extended.
create or replace function perpanjangan_dicatat() returns boolean language plpgsql stable
  set search_path = pg_catalog, public as $$
begin
  return exists (select from pihak_luar where pihak = 'kementerian');
end $$;
