-- The language of a person's notices by SMS and letter. Null: unknown, and they are in Indonesian.
alter table individu add column bahasa text;
alter table individu add constraint individu_bahasa check (bahasa ~ '^[a-z]{2,3}$') not valid;
grant update (bahasa) on individu to setara_petugas, setara_nasional, setara_pekerja;

-- Sets the language of the people whose notices go to this number, in any regency. Not after STOP: somebody else may have the
-- telephone now. Only somebody who can compute the keyed hash can call it.
create function pilih_bahasa(pengirim bytea, pilihan text) returns void
  language plpgsql volatile security definer set search_path = pg_catalog, public as $$
declare
  orang uuid[] := array(select t.individu_id from public.sms_tujuan t where t.pengirim_bi = pengirim and t.berhenti is null);
begin
  update public.individu i set bahasa = pilihan where i.individu_id = any (orang) and i.bahasa is distinct from pilihan;
end $$;
revoke execute on function pilih_bahasa(bytea, text) from public;
grant execute on function pilih_bahasa(bytea, text) to setara_petugas;
