-- squawk-ignore-file ban-drop-constraint
-- A family that a field officer proposes where they meet it.
alter table kiriman drop constraint kiriman_tujuan_check;
alter table kiriman add constraint kiriman_tujuan_check
  check (tujuan in ('kunjungan', 'wawancara', 'cacah', 'bencana', 'usulan')) not valid;

-- Whether a slip's ticket has a case yet. The program asks only for somebody who has typed the slip's own PIN.
create function tiket_tercatat(kode text) returns boolean
language plpgsql stable security definer set search_path = pg_catalog, public as $$
begin
  perform from public.tiket t where t.tiket = kode and t.kode_kabkota = left(kode, 4);
  return found;
end $$;
revoke execute on function tiket_tercatat(text) from public;
grant execute on function tiket_tercatat(text) to setara_publik;
