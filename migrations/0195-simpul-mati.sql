-- On a Citus cluster, a table that each machine has can't be written while one is down. So what signing in and the public
-- log write moves to the coordinator, with its keys, policies and grants. So do stored files, comments and published
-- figures, of which each regency needed each worker. No table changes on PostgreSQL.

-- They are copied once, however large they are.
set local statement_timeout = 0;

do $$
declare
  moved text[] := array['tantangan', 'petugas_sesi', 'petugas_perangkat', 'petugas_token', 'petugas_undangan',
    'petugas_kunci', 'tanda_kunci', 'pendamping_sesi', 'pendamping_kunci',
    'log_sequencer', 'log_checkpoint', 'log_keadaan', 'log_selisih', 'log_tile', 'log_leaf',
    'berkas', 'berkas_aturan', 'tanggapan', 'angka', 'angka_berjalan', 'indikator', 'indikator_batas', 'corong_berjalan'];
  old_place text := ' ' || 'log_sequencer'::text::regclass::oid || '$';
  new_place text;
  lifted text[];
  restored text[];
  one text;
begin
  if not exists (select from pg_extension where extname = 'citus') then return; end if;
  select array_agg(format('alter table %s drop constraint %I', conrelid::regclass, conname)),
    array_agg(format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)))
  into lifted, restored from pg_constraint
  where conrelid::regclass::text = any (moved) and (contype = 'f' or not convalidated);
  foreach one in array lifted loop execute one; end loop;
  foreach one in array moved loop perform undistribute_table(one); end loop;
  -- Citus then commits these rows together with those on the workers.
  foreach one in array moved loop perform citus_add_local_table_to_metadata(one); end loop;
  foreach one in array restored loop execute one; end loop;
  -- The sequencer takes another id of its table for a restore, and would begin a new log.
  new_place := ' ' || 'log_sequencer'::text::regclass::oid;
  update log_sequencer set tempat = regexp_replace(tempat, old_place, new_place);
end $$;

-- lepas_nik() has its caller's rights there, so in a session of one regency it finds nobody on the other workers.
do $$ begin
  if exists (select from pg_extension where extname = 'citus') then
    create or replace function lepas_nik(nik bytea[], orang uuid[]) returns void
      language plpgsql security invoker set search_path = pg_catalog, public as $body$
    declare
      kabkota text := current_setting('app.kabkota', true);
      milik bytea[];
      boleh bytea[] := array(select n.nik_bi from public.nik_indeks n
        where n.nik_bi = any (nik) and public.dalam_lingkup(n.kode_kabkota, null));
    begin
      if kabkota = '*' and session_user = 'setara_petugas' then
        raise insufficient_privilege using message = 'the nation is the ministry''s';
      end if;
      if length(kabkota) = 4 then
        milik := array(select uuid_send(i.individu_id) || i.nik_bi from public.individu i
          where i.individu_id = any (orang) and i.nik_bi is not null and i.kode_kabkota = kabkota);
      else
        milik := array(select uuid_send(i.individu_id) || i.nik_bi from public.individu i
          where i.individu_id = any (orang) and i.nik_bi is not null);
      end if;
      delete from public.nik_indeks n using unnest(nik, orang) as g (nik_bi, individu_id)
      where n.nik_bi = g.nik_bi and n.individu_id = g.individu_id and uuid_send(n.individu_id) || n.nik_bi <> all (milik)
        and n.nik_bi = any (boleh);
    end $body$;
  end if;
end $$;

-- For a place within one regency, these three now name it, so that a cluster asks only its worker.
create or replace function penduduk_bulan(bulan text, wilayah text, digits integer)
  returns table (kode_wilayah text, jumlah integer, tahun integer, sumber text)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
#variable_conflict use_column
begin
  return query
    select distinct on (p.kode_wilayah) p.kode_wilayah, p.jumlah, p.tahun, p.sumber from public.jumlah_penduduk p
    where (length(wilayah) < 4 or p.kode_kabkota = left(wilayah, 4))
      and starts_with(p.kode_wilayah, wilayah) and length(p.kode_wilayah) <= digits
      and p.tahun <= left(bulan, 4)::integer
    order by p.kode_wilayah, p.tahun desc, p.waktu desc;
end $$;

create or replace function angka_penjangkauan(wilayah text, dari date, sampai date) returns table (cara text, untuk text, jumlah integer)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
#variable_conflict use_column
begin
  return query
    select j.cara, j.untuk, count(*)::integer from public.penjangkauan j
    where (length(wilayah) < 4 or j.kode_kabkota = left(wilayah, 4))
      and starts_with(j.kode_kabkota, wilayah) and j.tanggal >= dari and j.tanggal < sampai
    group by 1, 2 order by 1, 2;
  return query
    select 'pendataan'::text, k.jenis_kejadian, count(*)::integer from public.kejadian k
    join public.perkara p on p.perkara_id = k.perkara_id and p.kode_kabkota = k.kode_kabkota
    where (length(wilayah) < 4 or k.kode_kabkota = left(wilayah, 4))
      and starts_with(k.kode_kabkota, wilayah)
      and p.created_at >= dari::timestamp at time zone 'Asia/Jakarta'
      and p.created_at < sampai::timestamp at time zone 'Asia/Jakarta'
    group by 2 order by 2;
end $$;

create or replace function kebutuhan_umum(wilayah text) returns table (kode_kabkota text, hal text, isi jsonb, per timestamptz)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
#variable_conflict use_column
begin
  return query
    select k.kode_kabkota, 'kebutuhan'::text, k.isi, null::timestamptz from public.kebutuhan k
    where (length(wilayah) < 4 or k.kode_kabkota = left(wilayah, 4))
      and starts_with(k.kode_kabkota, wilayah) and k.isi is not null;
  return query
    select l.kode_kabkota, l.hal, case l.hal
      when 'berkas' then l.isi -> 'kebutuhan'
      when 'hambatan' then jsonb_build_object(
        'anggaran', l.isi -> 'hambatan_anggaran', 'tenaga', l.isi -> 'hambatan_tenaga',
        'prosedur', l.isi -> 'hambatan_prosedur', 'peralatan', l.isi -> 'hambatan_peralatan',
        'koordinasi', l.isi -> 'hambatan_koordinasi', 'dukcapil', l.isi -> 'hambatan_dukcapil')
      else jsonb_build_object(
        'tahun_anggaran', l.isi -> 'tahun_anggaran', 'pagu', l.isi -> 'pagu', 'realisasi', l.isi -> 'realisasi',
        'tim', case when l.tim < 10 then 0 else l.tim end,
        'lengkap', l.isi ?& array['lapangan_ada', 'operator_ada', 'penyelia_ada'])
      end, l.per
    from (
      select distinct on (a.kode_kabkota, a.hal, a.kunci) a.kode_kabkota, a.hal, a.isi, a.per,
        coalesce((a.isi ->> 'lapangan_ada')::integer, 0) + coalesce((a.isi ->> 'operator_ada')::integer, 0)
          + coalesce((a.isi ->> 'penyelia_ada')::integer, 0) as tim
      from public.laporan a where (length(wilayah) < 4 or a.kode_kabkota = left(wilayah, 4))
        and starts_with(a.kode_kabkota, wilayah) and a.hal in ('berkas', 'hambatan', 'sarana')
      order by a.kode_kabkota, a.hal, a.kunci, a.per desc, a.n desc) l;
end $$;
