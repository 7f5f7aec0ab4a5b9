-- The list of a disaster counts no protected person for outside roles. The worker gives stored rows their level at its start.
select pasang_segel('kejadian_orang');

alter table survei_jawaban add column tersembunyi boolean not null default false;
comment on column survei_jawaban.tersembunyi is 'Only protected people were found, so researchers review the family as not found.';

-- A village is not asked about those who have moved away from it: it is not asked about those who hide either.
create or replace function tugas_lintas_wilayah(pasangan uuid default null)
  returns table (pasangan_id uuid, individu_id uuid, kode_desa text, kode_kabkota text, kode_kabkota_lain text,
    asal text, kolom_sama text[], batas date, created_at timestamptz, status text, kabar text, menunggu boolean)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
#variable_conflict use_column
declare
  desa text[];
  pergi uuid[] := '{}';
begin
  if public.peran_sesi() = 'operator_desa' then
    desa := array(select distinct i.kode_desa from public.tugas_lintas t
      join public.individu i on i.individu_id = t.individu_id and i.kode_kabkota = t.kode_kabkota
      where t.status <> 'beda' and public.dalam_lingkup(t.kode_kabkota, i.kode_desa));
    -- arrivedIdOf() in leavers.ts
    pergi := array(select encode(set_byte(set_byte(h.b, 6, get_byte(h.b, 6) & 15 | 128), 8, get_byte(h.b, 8) & 63 | 128), 'hex')::uuid
      from (select substring(sha256(decode('pindah\000' || i.pindah_id || '\000' || i.individu_id || '\000', 'escape')) for 16) as b
        from public.individu i where i.kode_desa = any (desa) and i.pindah_id is not null) h);
  end if;
  return query
    with sini as materialized (
      select t.*, i.kode_desa, i.nik_bi from public.tugas_lintas t
      join public.individu i on i.individu_id = t.individu_id and i.kode_kabkota = t.kode_kabkota
      where (pasangan is null or t.pasangan_id = pasangan) and t.status <> 'beda'
        and public.dalam_lingkup(t.kode_kabkota, i.kode_desa) and current_setting('app.kabkota', true) <> '*'
        and public.peran_sesi() in ('operator_desa', 'verifikator')
        and i.protection_level = 'biasa' and i.digabung_ke is null),
    kata as materialized (
      select distinct on (k.pasangan_id, k.kode_kabkota) k.pasangan_id, k.kode_kabkota, k.kabar, k.waktu
      from public.lintas_keterangan k join sini s on s.pasangan_id = k.pasangan_id and s.kode_kabkota = k.kode_kabkota
      order by k.pasangan_id, k.kode_kabkota, k.waktu desc, k.keterangan_id)
    select s.pasangan_id, s.individu_id, s.kode_desa, s.kode_kabkota, s.kode_kabkota_lain, s.asal, s.kolom_sama, s.batas,
      s.created_at, s.status, k.kabar, k.kabar is null or k.kabar = 'belum_tahu' or coalesce(k.waktu <= s.diputuskan, false)
    from sini s
    join public.individu l on l.individu_id = s.individu_id_lain and l.kode_kabkota = s.kode_kabkota_lain
    left join kata k on k.pasangan_id = s.pasangan_id and k.kode_kabkota = s.kode_kabkota
    where l.protection_level = 'biasa' and l.digabung_ke is null and l.individu_id <> all (pergi)
      and (s.status = 'sama' or s.asal <> 'nik' or s.nik_bi = l.nik_bi);
end $$;
