-- After a rollback, the earlier release would fail on the codes of the figures about needs. Its pages and its job are known by the
-- text of their statements, and do not get them. Its public log goes on hashing every row.
create or replace function nilai_wilayah(wilayah text)
  returns table (periode text, kode text, kode_wilayah text, program text, kelompok text, bagian integer, dari integer,
    batas integer[], susulan boolean)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
declare
  semua constant boolean := strpos(current_query(), 'select * from nilai_wilayah(') = 0;
  baru constant boolean := strpos(current_query(), 'batas, susulan from nilai_wilayah(') = 0;
begin
  return query
    select a.periode, a.kode, a.kode_wilayah, a.program, a.kelompok, a.bagian, a.dari,
      array[b.bagian_min, b.bagian_maks, b.sisa_min, b.sisa_maks, b.dari_min, b.dari_maks], b.susulan
    from public.indikator a
    left join public.indikator_batas b on b.kode_kabkota = a.kode_kabkota and b.periode = a.periode
      and b.kode_wilayah = a.kode_wilayah and b.kode = a.kode and b.program = a.program and b.kelompok = a.kelompok
    where a.kode_wilayah = wilayah and a.kode <> ''
      and (baru or a.kode not like '%akomodasi%')
      and (semua or a.bagian % 10 = 0 and a.dari % 10 = 0)
      order by a.periode desc, a.kode, a.program, a.kelompok;
end $$;

create or replace function nilai_periode(masa text, wilayah text, dipilih text[])
  returns table (periode text, kode text, kode_wilayah text, program text, kelompok text, bagian integer, dari integer,
    batas integer[], susulan boolean)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
declare
  semua constant boolean := strpos(current_query(), 'select * from nilai_periode(') = 0;
  baru constant boolean := strpos(current_query(), 'batas, susulan from nilai_periode(') = 0;
begin
  return query
    select a.periode, a.kode, a.kode_wilayah, a.program, a.kelompok, a.bagian, a.dari,
      array[b.bagian_min, b.bagian_maks, b.sisa_min, b.sisa_maks, b.dari_min, b.dari_maks], b.susulan
    from public.indikator a
    left join public.indikator_batas b on b.kode_kabkota = a.kode_kabkota and b.periode = a.periode
      and b.kode_wilayah = a.kode_wilayah and b.kode = a.kode and b.program = a.program and b.kelompok = a.kelompok
    where a.periode = masa and starts_with(a.kode_wilayah, wilayah) and a.kode <> ''
      and (baru or a.kode not like '%akomodasi%')
      and (semua or a.bagian % 10 = 0 and a.dari % 10 = 0)
      and (cardinality(dipilih) = 0 or a.kode = any (dipilih))
    order by a.kode_wilayah, a.kode, a.program, a.kelompok;
end $$;
