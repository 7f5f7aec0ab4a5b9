-- After a rollback, the earlier release would call perturbed counts "rounded down", fail on the new figures' codes, and round its next
-- funnel from them. It finds such months unknown instead. Its public pool sets no setting, and its public log must go on hashing every
-- row through the same functions, so it is known by the text of the statements behind its pages and its job.
create or replace function nilai_wilayah(wilayah text)
  returns table (periode text, kode text, kode_wilayah text, program text, kelompok text, bagian integer, dari integer,
    batas integer[], susulan boolean)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
declare
  semua constant boolean := strpos(current_query(), 'select * from nilai_wilayah(') = 0;
begin
  return query
    select a.periode, a.kode, a.kode_wilayah, a.program, a.kelompok, a.bagian, a.dari,
      array[b.bagian_min, b.bagian_maks, b.sisa_min, b.sisa_maks, b.dari_min, b.dari_maks], b.susulan
    from public.indikator a
    left join public.indikator_batas b on b.kode_kabkota = a.kode_kabkota and b.periode = a.periode
      and b.kode_wilayah = a.kode_wilayah and b.kode = a.kode and b.program = a.program and b.kelompok = a.kelompok
    where a.kode_wilayah = wilayah and a.kode <> ''
      and (semua or a.bagian % 10 = 0 and a.dari % 10 = 0) order by a.periode desc, a.kode, a.program, a.kelompok;
end $$;

create or replace function nilai_periode(masa text, wilayah text, dipilih text[])
  returns table (periode text, kode text, kode_wilayah text, program text, kelompok text, bagian integer, dari integer,
    batas integer[], susulan boolean)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
declare
  semua constant boolean := strpos(current_query(), 'select * from nilai_periode(') = 0;
begin
  return query
    select a.periode, a.kode, a.kode_wilayah, a.program, a.kelompok, a.bagian, a.dari,
      array[b.bagian_min, b.bagian_maks, b.sisa_min, b.sisa_maks, b.dari_min, b.dari_maks], b.susulan
    from public.indikator a
    left join public.indikator_batas b on b.kode_kabkota = a.kode_kabkota and b.periode = a.periode
      and b.kode_wilayah = a.kode_wilayah and b.kode = a.kode and b.program = a.program and b.kelompok = a.kelompok
    where a.periode = masa and starts_with(a.kode_wilayah, wilayah) and a.kode <> ''
      and (semua or a.bagian % 10 = 0 and a.dari % 10 = 0)
      and (cardinality(dipilih) = 0 or a.kode = any (dipilih))
    order by a.kode_wilayah, a.kode, a.program, a.kelompok;
end $$;

create or replace function corong_berjalan_di(masa text, wilayah text)
  returns table (periode text, diusulkan_pada text, kode text, kode_wilayah text, kelompok text, bagian integer, dari integer,
    batas integer[])
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
declare
  semua constant boolean := strpos(current_query(), 'batas[1:2] as part') = 0;
begin
  if masa is null then
    return query
      select a.periode, a.diusulkan_pada, a.kode, a.kode_wilayah, a.kelompok, a.bagian, a.dari, a.batas
      from public.corong_berjalan a where a.kode_wilayah = wilayah and a.kode <> ''
      and (semua or a.bagian % 10 = 0 and a.dari % 10 = 0) order by 1 desc, 2, 3, 5;
  else
    return query
      select a.periode, a.diusulkan_pada, a.kode, a.kode_wilayah, a.kelompok, a.bagian, a.dari, a.batas
      from public.corong_berjalan a where a.periode = masa and starts_with(a.kode_wilayah, wilayah) and a.kode <> ''
      and (semua or a.bagian % 10 = 0 and a.dari % 10 = 0)
      order by 4, 2, 3, 5;
  end if;
end $$;

alter policy baca on corong_berjalan using (dalam_lingkup(kode_kabkota, null)
  and (bagian % 10 = 0 and dari % 10 = 0 or strpos(current_query(), 'batas[1:2] as part') = 0));
