-- What the ministry answered on paper: facts that name their record, the taking back of a record, and the cases of those whom
-- it stopped. The changed checks allow more than the old ones, and the new column is empty in every stored row.
-- squawk-ignore-file ban-drop-constraint, constraint-missing-not-valid

alter table kepesertaan add column pencatatan_id uuid; -- null: not from a recorded answer
alter table kepesertaan add constraint kepesertaan_pencatatan foreign key (pencatatan_id, kode_kabkota)
  references pencatatan (pencatatan_id, kode_kabkota) not valid;
-- A recorded fact stands above our own list, so only who carries out a record writes one.
alter policy buat on kepesertaan with check (
  dalam_lingkup(kode_kabkota, null) and petugas_id is not distinct from petugas_sesi() and baru_saja(created_at)
  and dalam_program(program)
  and (pencatatan_id is null or peran_sesi() = 'kepala_opd' or peran_sesi() = 'sistem' and current_user = 'setara_pekerja'));

-- The ministry gives these programmes only to people on its list. While it is not on the installation, who receives one by an
-- imported register is listed since the month of that file. Returns how many of these people were; nobody else can be.
create function daftarkan_penerima(orang uuid[], kabkota text) returns integer
  language plpgsql volatile security definer set search_path = pg_catalog, public as $$
declare
  jumlah integer;
begin
  if not exists (select from public.pihak_luar where pihak = 'kementerian') then return 0; end if;
  update public.individu i set terdaftar_sejak = r.sejak
  from (
    select b.individu_id, to_char(min(b.tanggal_sumber), 'YYYY-MM') as sejak, b.kode_kabkota from (
      select k.individu_id, k.program, k.status, k.sumber, k.tanggal_sumber, k.kode_kabkota from public.kepesertaan k
      where k.individu_id = any (orang) and k.kode_kabkota = kabkota
      union all
      select a.individu_id, k.program, k.status, k.sumber, k.tanggal_sumber, k.kode_kabkota from public.anggota_keluarga a
      join public.kepesertaan k on k.keluarga_id = a.keluarga_id and k.kode_kabkota = a.kode_kabkota
      where a.individu_id = any (orang) and a.kode_kabkota = kabkota and a.sampai is null) b
    where b.program in ('BPNT', 'PKH', 'PBI') and b.status = 'ikut' and b.sumber = 'impor'
    group by b.individu_id, b.kode_kabkota) r
  where i.individu_id = r.individu_id and i.kode_kabkota = r.kode_kabkota and i.kode_kabkota = kabkota and i.terdaftar_sejak is null;
  get diagnostics jumlah = row_count;
  return jumlah;
end $$;
revoke execute on function daftarkan_penerima(uuid[], text) from public;
grant execute on function daftarkan_penerima(uuid[], text) to setara_pekerja;

-- A record that was wrong. Its facts stay as history and count for nothing.
create table pencatatan_batal (
  pencatatan_id uuid not null,
  pembatal_id uuid not null,             -- the record of the taking back
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (pencatatan_id, kode_kabkota),
  constraint batal_lain check (pembatal_id <> pencatatan_id),
  constraint batal_pencatatan foreign key (pencatatan_id, kode_kabkota) references pencatatan (pencatatan_id, kode_kabkota),
  constraint batal_pembatal foreign key (pembatal_id, kode_kabkota) references pencatatan (pencatatan_id, kode_kabkota)
);
select sebar('pencatatan_batal', 'kode_kabkota');
alter table pencatatan_batal enable row level security;
create policy baca on pencatatan_batal for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on pencatatan_batal for insert with check (dalam_lingkup(kode_kabkota, null) and baru_saja(waktu)
  and (peran_sesi() = 'kepala_opd' or peran_sesi() = 'sistem' and current_user = 'setara_pekerja'));
grant select on pencatatan_batal to setara_petugas, setara_nasional, setara_pekerja;
grant insert on pencatatan_batal to setara_petugas, setara_pekerja;

-- A stop by the ministry is a case of eligibility that nobody here examines: it is never open, so it stands in no letter.
alter table kelayakan drop constraint kelayakan_sumber_kelayakan_check;
alter table kelayakan add constraint kelayakan_sumber_kelayakan_check check (sumber_kelayakan in (
  'sanggahan', 'lapangan', 'catatan_lain', 'aturan', 'sementara', 'keinginan_sendiri', 'kementerian')) not valid;
alter table kelayakan drop constraint kelayakan_program_check;
alter table kelayakan add constraint kelayakan_program_check check (
  program ~ '^[A-Z][A-Z0-9_]{1,23}$' and (program <> 'PBI' or sumber_kelayakan = 'kementerian')) not valid;
alter table kelayakan add constraint kelayakan_dihentikan check (sumber_kelayakan <> 'kementerian' or not terbuka) not valid;

-- 'batal': it was no longer true before it left.
alter table kabar drop constraint kabar_status_check;
alter table kabar add constraint kabar_status_check check (status in ('antre', 'terkirim', 'sampai', 'batal')) not valid;

-- A list of recipients that was made from recorded answers has no decided month behind it.
alter table penerima_berkas add column tercatat boolean not null default false;
-- squawk-ignore adding-field-with-default
alter table penerima_berkas add column periode_daftar text generated always as (case when not tercatat then periode end) stored;
alter table penerima_berkas drop constraint penerima_berkas_daftar;
alter table penerima_berkas add constraint penerima_berkas_daftar foreign key (program, periode_daftar, kode_kabkota)
  references penetapan_program (program, periode, kode_kabkota) not valid;

-- As in 0023-open.sql, with the families that receive by the ministry's recorded word. The public role can run no query of the
-- program, so `daftar` and `kata` say for one village what src/kepesertaan/receives.ts says; a test holds that they agree.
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
      left join daftar l on l.program = b.program
      where terbuka and tercatat and k.kode_desa = desa and k.kode_kabkota = kabkota and b.program in ('BPNT', 'PKH')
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
      where p.jalur = 'khusus'
      union all
      select c.individu_id from calon c
      join public.anggota_keluarga a
        on a.keluarga_id = c.keluarga_id and a.kode_kabkota = kabkota and a.sampai is null
      join public.perkara p on p.individu_id = a.individu_id and p.kode_kabkota = kabkota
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
