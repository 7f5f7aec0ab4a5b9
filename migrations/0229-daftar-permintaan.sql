-- Only a proposal on the special path keeps a family off a village's published list. Its name vanished on a request for
-- a safe house or a secret correction too, which told every reader of that request.
create or replace function daftar_penerima(desa text, dari integer, paling_banyak integer)
  returns table (nama_lengkap text, program text, semua bigint)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
#variable_conflict use_column
declare
  kabkota text := left(desa, 4);
  terbuka boolean := public.daftar_dasar(kabkota) is not null;
  bulan text := to_char(public.jam() at time zone 'Asia/Jakarta', 'YYYY-MM');
  tercatat boolean := exists (select from public.pihak_luar where pihak = 'kementerian');
begin
  return query
    with recursive daftar as materialized (
      select distinct on (s.program) s.program, s.periode, s.hari, s.berlaku, s.daerah from (
        select p.program, p.periode, k.hari, true as berlaku, false as daerah from public.penetapan_kabkota k
        join public.penetapan_program p on p.periode = k.periode and p.kode_kabkota = k.kode_kabkota
        where k.kode_kabkota = kabkota
          and k.periode = (select max(t.periode) from public.penetapan_kabkota t where t.kode_kabkota = kabkota)
        union all
        -- the regency's own lists (0046-daerah.sql)
        select d.program, d.periode, d.hari, coalesce(d.sampai >= bulan, true), true from public.daftar_daerah d
        where d.kode_kabkota = kabkota) s
      order by s.program, s.daerah desc, s.periode desc),
    kata as materialized (
      select distinct on (b.program, b.keluarga_id) b.program, b.keluarga_id, b.status
      from public.keluarga k join public.kepesertaan b on b.keluarga_id = k.keluarga_id and b.kode_kabkota = k.kode_kabkota
      left join public.catatan_putusan c on c.catatan_id = b.catatan_id and c.kode_kabkota = b.kode_kabkota and c.diterima
      left join daftar l on l.program = b.program
      where terbuka and tercatat and k.kode_desa = desa and k.kode_kabkota = kabkota and b.program in ('BPNT', 'PKH')
        and (b.warisan or c.diterima or num_nonnulls(b.pencatatan_id, b.pindah_id, b.dasar_id) > 0)
        and (l.program is null or b.pencatatan_id is not null and b.tanggal_sumber >= l.hari)
        and not exists (select from public.pencatatan_batal x where x.pencatatan_id = b.pencatatan_id and x.kode_kabkota = b.kode_kabkota)
      order by b.program, b.keluarga_id, b.pencatatan_id is null, b.tanggal_sumber desc, b.created_at desc, b.kepesertaan_id),
    calon as materialized (
      select b.individu_id, b.keluarga_id, b.program from public.penetapan_butir b
      where b.kode_desa = desa and b.kode_kabkota = kabkota and b.nomor is not null and terbuka
        and b.periode = (select max(p.periode) from public.penetapan_kabkota p where p.kode_kabkota = kabkota)
        and b.program not in (select l.program from daftar l where l.daerah)
        and (b.program, b.keluarga_id) not in (select w.program, w.keluarga_id from kata w)
      union all
      select b.individu_id, b.keluarga_id, b.program from daftar l
      join public.penetapan_butir b on b.program = l.program and b.periode = l.periode
      where b.kode_desa = desa and b.kode_kabkota = kabkota and b.nomor is not null and terbuka and l.daerah and l.berlaku
      union all
      (select distinct on (w.program, w.keluarga_id) a.individu_id, w.keluarga_id, w.program from kata w
      join public.anggota_keluarga a on a.keluarga_id = w.keluarga_id and a.kode_kabkota = kabkota and a.sampai is null
      join public.individu i on i.individu_id = a.individu_id and i.kode_kabkota = kabkota
      where w.status = 'ikut' and i.status_hidup = 'hidup' and i.digabung_ke is null
      order by w.program, w.keluarga_id, a.hubungan_keluarga, a.individu_id)),
    naik as (
      select c.individu_id as calon, c.individu_id from calon c
      union
      select n.calon, i.digabung_ke from naik n
      join public.individu i on i.individu_id = n.individu_id and i.kode_kabkota = kabkota
      where i.digabung_ke is not null),
    rekaman as (
      select n.calon, n.individu_id from naik n
      union
      select r.calon, i.individu_id from rekaman r
      join public.individu i on i.digabung_ke = r.individu_id and i.kode_kabkota = kabkota),
    tertutup as materialized (
      select r.calon from rekaman r
      join public.individu s on s.individu_id = r.individu_id and s.kode_kabkota = kabkota
      where s.protection_level <> 'biasa' or s.status_hidup <> 'hidup'
      union all
      select r.calon from rekaman r
      join public.perkara p on p.individu_id = r.individu_id and p.kode_kabkota = kabkota
        and p.jenis = 'usulan'
      where p.jalur = 'khusus'
      union all
      select c.individu_id from calon c
      join public.anggota_keluarga a
        on a.keluarga_id = c.keluarga_id and a.kode_kabkota = kabkota and a.sampai is null
      join public.perkara p on p.individu_id = a.individu_id and p.kode_kabkota = kabkota
        and p.jenis = 'usulan'
      where p.jalur = 'khusus'),
    terima as materialized (
      select i.nama_lengkap, i.nama_norm, i.individu_id, c.program from calon c
      join public.individu i on i.individu_id = c.individu_id and i.kode_kabkota = kabkota
      where c.individu_id not in (select t.calon from tertutup t)
        and coalesce(i.tanggal_lahir <= public.jam() - interval '18 years', true))
    select t.nama_lengkap, t.program, (select count(*) from terima) as semua from terima t
    where 10 <= (select count(distinct x.individu_id) from terima x)
    order by t.nama_norm, t.individu_id, t.program offset greatest(dari, 0) limit least(paling_banyak, 100);
end $$;
