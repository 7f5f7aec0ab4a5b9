-- Why a list was dissolved: `terlambat` when its window closed before the letter, else what the head chose. Null on
-- lists that an earlier version dissolved.
alter table pengesahan add column sebab_bubar text;
alter table pengesahan add constraint pengesahan_sebab check (sebab_bubar is null or status = 'bubar'
  and sebab_bubar in ('terlambat', 'kurang', 'keliru', 'tidak_ditandatangani', 'tanpa_sebab')) not valid;
grant update (sebab_bubar) on pengesahan to setara_petugas, setara_pekerja;

-- The people who would receive a local programme if its list were decided as it was last counted.
alter table usul_daerah add column calon uuid[];
grant update (calon) on usul_daerah to setara_pekerja;

-- The signatory reads no person. This gives the names on one list that is theirs to sign, and nobody who is protected.
create function orang_daftar(daftar uuid, kabkota text)
  returns table (individu_id uuid, nama_lengkap text, tanggal_lahir date, kode_desa text)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
declare
  ids uuid[];
begin
  if public.peran_sesi() is distinct from 'penandatangan' or not public.dalam_lingkup(kabkota, null) then return; end if;
  select u.calon into ids from public.usul_daerah u where u.usul_daerah_id = daftar and u.kode_kabkota = kabkota;
  if ids is null then
    select array_agg(b.individu_id) into ids from public.pengesahan_butir b
    join public.perkara p on p.perkara_id = b.perkara_id and p.kode_kabkota = b.kode_kabkota
    where b.pengesahan_id = daftar and b.kode_kabkota = kabkota and p.jalur not like '%khusus';
  end if;
  if ids is null then return; end if;
  return query select i.individu_id, i.nama_lengkap, i.tanggal_lahir, i.kode_desa from public.individu i
    where i.individu_id = any (ids) and i.kode_kabkota = kabkota and i.protection_level = 'biasa';
end $$;
revoke execute on function orang_daftar(uuid, text) from public;
grant execute on function orang_daftar(uuid, text) to setara_petugas;

-- A regency has a few lists a month, so the table is small.
-- squawk-ignore require-concurrent-index-creation
create index pengesahan_kode on pengesahan (kode_cek) where nomor_surat is not null;

-- What anybody who holds a printed letter may learn about it by its check code. It counts nobody.
create function periksa_pengesahan(kode text)
  returns table (status text, sebab_bubar text, nomor_surat text, tanggal_surat text, periode text, kode_kabkota text)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
begin
  return query select s.status, s.sebab_bubar, s.nomor_surat, s.tanggal_surat::text, s.periode, s.kode_kabkota
    from public.pengesahan s where s.kode_cek = kode and s.nomor_surat is not null order by s.created_at desc limit 1;
end $$;
revoke execute on function periksa_pengesahan(text) from public;
grant execute on function periksa_pengesahan(text) to setara_publik;
