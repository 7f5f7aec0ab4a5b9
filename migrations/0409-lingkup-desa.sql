-- A village's officer made the server parse her list of villages for every row that she read, which was most of a list's
-- time. A village that the list names by itself is now found in its text. The same rows are admitted as before.
create or replace function dalam_lingkup(kabkota text, desa text) returns boolean language sql stable parallel safe
  return nullif((kabkota = current_setting('app.kabkota', true)
      or (current_setting('app.kabkota', true) = '*' and current_user <> 'setara_petugas')
      or kabkota = any (string_to_array(nullif(current_setting('app.kabkota', true), ''), ',')))
    and (desa is null or coalesce(current_setting('app.desa', true) = ''
      or strpos(current_setting('app.desa', true), '[' || desa || ',' || desa || ']') > 0
      or desa::bigint <@ nullif(current_setting('app.desa', true), '')::int8multirange, true)), false) is not null;
