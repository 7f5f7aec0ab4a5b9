-- A regency without officers takes no case, also where the installation serves the whole nation.

-- squawk-ignore require-concurrent-index-creation
create index penugasan_dinas on penugasan (kode_wilayah) where peran in ('verifikator', 'kepala_opd');

-- Those of these regencies (null: of all) in which no verifier or head is appointed today. The regency that the installation
-- was set up for is never one of them, and none is before the installation has a regency or has ever had such an officer.
create function tanpa_petugas(daerah text[]) returns text[]
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
declare
  kini date := (public.jam() at time zone 'Asia/Jakarta')::date;
  sendiri text := (select i.kode_wilayah from public.installation i);
begin
  if sendiri is null and not exists (select from public.penugasan g where g.peran in ('verifikator', 'kepala_opd')) then
    return '{}';
  end if;
  if daerah is null then
    daerah := array(select w.kode from public.wilayah v join public.wilayah w on w.kode_induk = v.kode where v.kode_induk is null);
  end if;
  return array(select d.kode from unnest(daerah) as d (kode)
    where d.kode is distinct from sendiri and not exists (select from public.penugasan g
      where g.kode_wilayah in (d.kode, left(d.kode, 2)) and g.peran in ('verifikator', 'kepala_opd')
        and g.mulai <= kini and (g.sampai is null or g.sampai > kini)));
end $$;
revoke execute on function tanpa_petugas(text[]) from public;
grant execute on function tanpa_petugas(text[]) to setara_petugas, setara_nasional, setara_pekerja, setara_publik;

-- As in 0041, and also the cases of regencies without officers. While the ministry is on the installation, these are Pusdatin's to
-- answer and not another regency's. Complaints stay with the inspectors. For counting, `paling_banyak` asks for only so many
-- unanswered cases; null asks for all cases.
create function perkara_luar(paling_banyak integer) returns table (perkara_id uuid, akar_id uuid, jenis text, jalur text,
    individu_id uuid, kode_desa text, kode_kabkota text, created_at timestamptz, dijawab timestamptz)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
#variable_conflict use_column
declare
  kini date := (public.jam() at time zone 'Asia/Jakarta')::date;
  oleh uuid := public.petugas_sesi();
  sebagai text := public.peran_sesi();
  dilayani text[] := array(select l.kode_wilayah from public.layanan l);
  semua boolean := '0000' = any (dilayani);
  lain text[] := '{}';
begin
  if not exists (
    select from public.penugasan g join public.layanan l on semua or starts_with(l.kode_wilayah, g.kode_wilayah)
    where g.petugas_id = oleh and g.peran = sebagai and g.peran in ('kepala_opd', 'verifikator', 'pengawas', 'pusdatin')
      and g.mulai <= kini and (g.sampai is null or g.sampai > kini)) then
    return;
  end if;
  if not semua then
    lain := array(select w.kode from public.wilayah w join public.wilayah v on v.kode = w.kode_induk
      where v.kode_induk is null and w.kode <> all (dilayani));
  end if;
  if sebagai in ('pusdatin', 'pengawas') or exists (select from public.pihak_luar x where x.pihak = 'kementerian') then
    lain := lain || public.tanpa_petugas(case when not semua then dilayani end);
  end if;
  if cardinality(lain) = 0 then return; end if;
  if paling_banyak is not null then
    return query select p.perkara_id, p.akar_id, p.jenis, p.jalur, p.individu_id, p.kode_desa, p.kode_kabkota, p.created_at,
        null::timestamptz
      from public.perkara p
      where p.kode_kabkota = any (lain) and p.tenggat is not null and p.jenis not in ('rujukan', 'perbaikan', 'kejadian')
        and (p.jenis = 'pengaduan') = (sebagai = 'pengawas') and not exists (select from public.jawaban_luar j
          where j.akar_id = p.akar_id and j.perkara_id = p.perkara_id and j.kode_kabkota = p.kode_kabkota)
      limit paling_banyak;
    return;
  end if;
  return query select p.perkara_id, p.akar_id, p.jenis, p.jalur, p.individu_id, p.kode_desa, p.kode_kabkota, p.created_at,
      (select max(j.waktu) from public.jawaban_luar j
       where j.akar_id = p.akar_id and j.perkara_id = p.perkara_id and j.kode_kabkota = p.kode_kabkota)
    from public.perkara p
    where p.kode_kabkota = any (lain) and p.tenggat is not null and p.jenis not in ('rujukan', 'perbaikan', 'kejadian')
      and (p.jenis = 'pengaduan') = (sebagai = 'pengawas');
end $$;
revoke execute on function perkara_luar(integer) from public;
grant execute on function perkara_luar(integer) to setara_petugas, setara_nasional;

create or replace function perkara_luar() returns table (perkara_id uuid, akar_id uuid, jenis text, jalur text, individu_id uuid,
    kode_desa text, kode_kabkota text, created_at timestamptz, dijawab timestamptz)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
begin
  return query select * from public.perkara_luar(null);
end $$;
grant execute on function perkara_luar(), jawab_luar(uuid, uuid, uuid, bytea) to setara_nasional;

-- On a cluster jawab_luar() has the rights of its caller.
do $$ begin
  if exists (select from pg_extension where extname = 'citus') then
    alter policy buat on jawaban_luar with check (dalam_lingkup(kode_kabkota, null) and petugas_id = petugas_sesi()
      and peran_sesi() in ('kepala_opd', 'verifikator', 'pengawas', 'pusdatin') and baru_saja(waktu));
    grant insert on jawaban_luar to setara_nasional;
  end if;
end $$;
