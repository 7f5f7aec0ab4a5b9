-- No promise without somebody to keep it: notices that can't go by SMS, the regions that an installation serves, and
-- who has seen a PIN.

-- The village never carries a letter to somebody with a case on the special path, whatever the letter is about. Who
-- writes the notice may not see that case, so this function looks, and tells nothing.
create function kabar_ke_tim(orang uuid[]) returns void
  language plpgsql volatile security definer set search_path = pg_catalog, public as $$
declare
  utama uuid[];
  tersembunyi uuid[];
begin
  -- merged records are one person
  utama := array(select coalesce(i.digabung_ke, i.individu_id) from public.individu i where i.individu_id = any (orang));
  orang := utama || array(select i.individu_id from public.individu i where i.digabung_ke = any (utama));
  tersembunyi := array(select coalesce(i.digabung_ke, i.individu_id) from public.perkara p
    join public.individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where p.individu_id = any (orang) and right(p.jalur, 6) = 'khusus');
  if cardinality(tersembunyi) = 0 then return; end if;
  tersembunyi := tersembunyi || array(select i.individu_id from public.individu i where i.digabung_ke = any (tersembunyi));
  update public.kabar k set pembawa = 'tim'
  where k.individu_id = any (tersembunyi) and k.status = 'antre' and k.pembawa = 'desa';
end $$;
revoke execute on function kabar_ke_tim(uuid[]) from public;
grant execute on function kabar_ke_tim(uuid[]) to setara_petugas, setara_nasional, setara_pekerja;
select kabar_ke_tim(array(select distinct individu_id from perkara where right(jalur, 6) = 'khusus'));

-- A notice that can't go by SMS becomes a letter.
grant update (kanal) on kabar to setara_pekerja;
