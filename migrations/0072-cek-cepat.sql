-- The public check answers as before (0007), with four plain index reads. Its one recursive statement was planned anew
-- for every question, which took ten times as long as answering. These keep their plans, also on Citus, where only
-- a statement on one table and one regency may.
-- Every question makes the same reads: when nobody matches, the records of a person who does not exist are collected.
-- Only a person of several merged records takes more.
create or replace function cek_status(desa text, nama text, lahir date, bunyi bytea default null,
    depan boolean default false)
  returns boolean language plpgsql stable security definer
  set search_path = pg_catalog, public set plan_cache_mode = force_generic_plan as $$
declare
  kabkota text := left(desa, 4);
  -- '!' follows the space: up to it stand the name, and the longer names whose first word it is
  akhir text := nama || case when depan then '!' else ' ' end;
  vokal text := substring(nama from '[aiueo]');
  dieja uuid[];
  didengar uuid[];
  asal uuid;
  seorang uuid[];
  atas uuid[];
  bawah uuid[];
  ada boolean;
  terdaftar boolean := false;
begin
  select coalesce(array_agg(i.individu_id), '{}') into dieja from public.individu i
  where i.kode_kabkota = kabkota and i.kode_desa = desa and i.tanggal_lahir = lahir
    and i.nama_norm collate "C" >= nama and i.nama_norm collate "C" < akhir;
  select array_agg(i.individu_id) into didengar from public.individu i
  where i.lahir_nama_bi = bunyi and i.kode_kabkota = kabkota and i.kode_desa = desa and i.individu_id <> all (dieja)
    and right(i.nama_norm, 1) = right(nama, 1) and substring(i.nama_norm from '[aiueo]') is not distinct from vokal;
  foreach asal in array coalesce(nullif(dieja || didengar, '{}'), '{00000000-0000-0000-0000-000000000000}') loop
    seorang := array[asal];
    loop
      select array_remove(array_agg(i.digabung_ke), null),
        bool_or(i.terdaftar_sejak is not null) and bool_and(i.status_hidup = 'hidup' and i.protection_level = 'biasa')
      into atas, ada from public.individu i
      where i.kode_kabkota = kabkota and i.individu_id = any (seorang);
      select array_agg(i.individu_id) into bawah from public.individu i
      where i.kode_kabkota = kabkota and i.digabung_ke = any (seorang);
      exit when (atas || bawah <@ seorang) is not false;
      seorang := seorang || atas || bawah;
    end loop;
    terdaftar := terdaftar or ada is true;
  end loop;
  return terdaftar;
end $$;
