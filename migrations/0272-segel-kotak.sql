-- squawk-ignore-file ban-drop-constraint
-- Whom a ticked way of meeting has sealed, without a yes to secrecy, and whoever was entered with her.
create table segel_kotak (
  individu_id uuid not null,
  usulan_id uuid not null,
  pemohon_id uuid not null,  -- whom that proposal was for
  -- what its form says about secrecy: no, nothing, or the answer was not stored
  rahasia text not null check (rahasia in ('tidak', 'kosong', 'tak_tersimpan')),
  tenggat timestamptz not null,  -- for asking her
  jawaban text check (jawaban in ('tetap', 'biasa')),
  dibuka_pada timestamptz,  -- when two officers ended her protection
  disusulkan boolean not null default false,  -- each month that she lost has been looked at
  kode_kabkota text not null,
  primary key (individu_id, kode_kabkota)
);
select sebar('segel_kotak', 'kode_kabkota');
alter table segel_kotak add constraint segel_kotak_orang foreign key (individu_id, kode_kabkota)
  references individu (individu_id, kode_kabkota) not valid;
create index segel_kotak_kabkota on segel_kotak (kode_kabkota);
alter table segel_kotak enable row level security;
create policy lingkup on segel_kotak using (likely(dalam_lingkup(kode_kabkota, null)
  and peran_sesi() in ('verifikator', 'kepala_opd', 'sistem')));
grant select on segel_kotak to setara_petugas, setara_nasional, setara_pekerja;
grant insert, update (tenggat, dibuka_pada, disusulkan) on segel_kotak to setara_pekerja;
grant update (tenggat, jawaban, dibuka_pada) on segel_kotak to setara_petugas;

-- Statements are encrypted, so a job looks for those boxes. It has read a regency's proposals up to this moment.
create table kotak_dibaca (
  kode_kabkota text primary key,
  sampai timestamptz not null
);
select sebar('kotak_dibaca', 'kode_kabkota');
alter table kotak_dibaca enable row level security;
create policy sistem on kotak_dibaca to setara_pekerja using (dalam_lingkup(kode_kabkota, null));
grant select, insert, update (sampai) on kotak_dibaca to setara_pekerja;

-- A case on the special path whose person has said that she does not hide: it no longer keeps her out of any list.
alter table perkara add column tak_rahasia boolean not null default false;
grant update (tak_rahasia) on perkara to setara_petugas, setara_pekerja;
alter table penyerahan_butir add column tak_rahasia boolean not null default false;
alter table penyerahan_butir drop constraint penyerahan_khusus;
alter table penyerahan_butir add constraint penyerahan_khusus
  check (jalur <> 'khusus' or tak_rahasia or izin_id is not null) not valid;

create or replace function tiket_sms(pengirim bytea, out tiket text, out perkara_id uuid, out kode_kabkota text)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
begin
  select t.tiket, t.perkara_id, t.kode_kabkota into tiket, perkara_id, kode_kabkota from public.sms_tujuan s
  join public.perkara p on p.individu_id = s.individu_id and p.kode_kabkota = s.kode_kabkota
  join public.tiket t on t.perkara_id = p.perkara_id and t.kode_kabkota = p.kode_kabkota
  join public.individu i on i.individu_id = s.individu_id and i.kode_kabkota = s.kode_kabkota
  where s.pengirim_bi = pengirim and s.berhenti is null and i.protection_level = 'biasa' and p.jenis = 'usulan'
    and (p.jalur <> 'khusus' or p.tak_rahasia) and t.sebagai = 'pembuat' and t.pengusul is distinct from 'lain'
  order by t.created_at desc limit 1;
end $$;

create or replace function orang_daftar(daftar uuid, kabkota text)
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
    where b.pengesahan_id = daftar and b.kode_kabkota = kabkota and (p.jalur not like '%khusus' or p.tak_rahasia);
  end if;
  if ids is null then return; end if;
  return query select i.individu_id, i.nama_lengkap, i.tanggal_lahir, i.kode_desa from public.individu i
    where i.individu_id = any (ids) and i.kode_kabkota = kabkota and i.protection_level = 'biasa';
end $$;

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
      where p.jalur = 'khusus' and not p.tak_rahasia
      union all
      select c.individu_id from calon c
      join public.anggota_keluarga a
        on a.keluarga_id = c.keluarga_id and a.kode_kabkota = kabkota and a.sampai is null
      join public.perkara p on p.individu_id = a.individu_id and p.kode_kabkota = kabkota
        and p.jenis = 'usulan'
      where p.jalur = 'khusus' and not p.tak_rahasia),
    terima as materialized (
      select i.nama_lengkap, i.nama_norm, i.individu_id, c.program from calon c
      join public.individu i on i.individu_id = c.individu_id and i.kode_kabkota = kabkota
      where c.individu_id not in (select t.calon from tertutup t)
        and coalesce(i.tanggal_lahir <= public.jam() - interval '18 years', true))
    select t.nama_lengkap, t.program, (select count(*) from terima) as semua from terima t
    where 10 <= (select count(distinct x.individu_id) from terima x)
    order by t.nama_norm, t.individu_id, t.program offset greatest(dari, 0) limit least(paling_banyak, 100);
end $$;
