-- The definitions by which a figure was counted. A release that does not know the column counts by the first.
alter table indikator add column definisi smallint not null default 1;
create function indikator_definisi() returns table (periode text, definisi smallint)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
begin
  return query
    select a.periode, a.definisi from public.indikator a
    where a.kode_kabkota = '0000' and a.kode_wilayah = '' and a.kode = '';
end $$;

-- The yearly sums of a regency's programmes, or of a village's own, as outside roles have them. No finding leaves here, and no
-- sum of fewer than ten recipients: `isi` is then empty, and null if nothing is counted yet.
create function bantuan_umum(wilayah text)
  returns table (program text, tahun integer, kode_desa text, nama text, pagu float8, nilai integer, isi jsonb, waktu timestamptz)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
#variable_conflict use_column
declare
  kabkota constant text := left(wilayah, 4);
begin
  return query
    with dibuka as (
      select a.program, a.kode_desa, a.nama, a.pagu, a.nilai from public.anggaran a
      where a.kode_kabkota = kabkota and (wilayah = kabkota or a.kode_desa = wilayah)
        -- a smaller budget is what a few people get; unplanned aid has no rate
        and a.pagu >= 10::bigint * coalesce(nullif(a.nilai, 0), 1000000)
        and exists (select from public.anggaran_tahap t
          where t.kode_kabkota = kabkota and t.kode_kabkota = a.kode_kabkota and t.program = a.program)
    ), jumlah as (
      select r.program, coalesce(substring(r.program from '^D[0-9]+_([0-9]{4})_'), left(r.periode, 4))::integer as tahun,
        max(r.waktu) as waktu, max((r.isi ->> 'places')::integer) as penerima,
        jsonb_build_object(
          'recipients', max((r.isi ->> 'places')::integer) / 10 * 10,
          'isUnknown', max((r.isi ->> 'unknown')::integer) >= 10,
          'isExpected', max((r.isi ->> 'expected')::integer) >= 10,
          'mean', sum((r.isi ->> 'owed')::bigint) / nullif(sum((r.isi ->> 'places')::integer), 0),
          'owed', sum((r.isi ->> 'owed')::bigint), 'excess', sum((r.isi ->> 'excess')::bigint),
          'paid', sum((r.isi ->> 'paid')::bigint), 'outstanding', sum((r.isi ->> 'outstanding')::bigint),
          'cancelled', sum((r.isi ->> 'cancelled')::bigint), 'returned', sum((r.isi ->> 'returned')::bigint)) as isi
      from public.rekonsiliasi r
      where r.kode_kabkota = kabkota and not r.lengkap and (wilayah = kabkota or r.kode_desa = wilayah)
      group by 1, 2)
    select coalesce(d.program, j.program), coalesce(j.tahun, split_part(d.program, '_', 2)::integer), d.kode_desa, d.nama,
      d.pagu::float8, d.nilai, case when j.penerima >= 10 then j.isi when j.penerima < 10 then '{}' end,
      case when j.penerima >= 10 then j.waktu end
    from dibuka d full join jumlah j on j.program = d.program
    where d.program is not null or j.penerima >= 10 and j.program !~ '^D[0-9]+_[0-9]{4}_';
end $$;

revoke execute on function indikator_definisi(), bantuan_umum(text) from public;
grant execute on function indikator_definisi() to setara_publik, setara_petugas, setara_nasional, setara_pekerja;
grant execute on function bantuan_umum(text) to setara_publik;
