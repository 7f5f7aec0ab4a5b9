-- The facts that were stored earlier are offered for confirmation, and the functions that read facts ask whether they count.
-- Apart from 0123, so that readers of kepesertaan do not wait while it is read through. The index begins empty.
-- squawk-ignore-file require-concurrent-index-creation

insert into catatan_bantuan (catatan_id, jenis, bundel_id, pencatat_id, peran_pencatat, kode_kabkota)
select md5('lama ' || kode_kabkota)::uuid, 'lama', md5('lama ' || kode_kabkota)::uuid,
  '00000000-0000-0000-0000-000000000000'::uuid, 'sistem', kode_kabkota
from kepesertaan where warisan and pencatatan_id is null group by kode_kabkota;
alter table catatan_bantuan enable row level security;
create policy baca on catatan_bantuan for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on catatan_bantuan for insert with check (dalam_lingkup(kode_kabkota, null) and baru_saja(waktu)
  and jenis <> 'lama' and peran_pencatat = peran_sesi()
  and (pencatat_id = petugas_sesi() or peran_pencatat = 'mitra' and current_user = 'setara_pekerja'));
grant select, insert on catatan_bantuan to setara_petugas, setara_nasional, setara_pekerja;
select pasang_segel('catatan_bantuan');

create index kepesertaan_catatan_id on kepesertaan (catatan_id) where catatan_id is not null;

-- As in 0044, but only for facts that count.
create or replace function daftarkan_penerima(orang uuid[], kabkota text) returns integer
  language plpgsql volatile security definer set search_path = pg_catalog, public as $$
declare
  jumlah integer;
begin
  if not exists (select from public.pihak_luar where pihak = 'kementerian') then return 0; end if;
  update public.individu i set terdaftar_sejak = r.sejak
  from (
    select b.individu_id, to_char(min(b.tanggal_sumber), 'YYYY-MM') as sejak, b.kode_kabkota from (
      select k.individu_id, k.program, k.status, k.sumber, k.tanggal_sumber, k.warisan, k.catatan_id, k.pindah_id, k.kode_kabkota
      from public.kepesertaan k
      where k.individu_id = any (orang) and k.kode_kabkota = kabkota
      union all
      select a.individu_id, k.program, k.status, k.sumber, k.tanggal_sumber, k.warisan, k.catatan_id, k.pindah_id, k.kode_kabkota
      from public.anggota_keluarga a
      join public.kepesertaan k on k.keluarga_id = a.keluarga_id and k.kode_kabkota = a.kode_kabkota
      where a.individu_id = any (orang) and a.kode_kabkota = kabkota and a.sampai is null) b
    left join public.catatan_putusan p on p.catatan_id = b.catatan_id and p.kode_kabkota = b.kode_kabkota and p.diterima
    where b.program in ('BPNT', 'PKH', 'PBI') and b.status = 'ikut' and b.sumber = 'impor'
      and (b.warisan or b.pindah_id is not null or p.diterima)
    group by b.individu_id, b.kode_kabkota) r
  where i.individu_id = r.individu_id and i.kode_kabkota = r.kode_kabkota and i.kode_kabkota = kabkota and i.terdaftar_sejak is null;
  get diagnostics jumlah = row_count;
  return jumlah;
end $$;

-- As in 0083, but aid that counts leaves only when two officers have taken the file back.
-- squawk-ignore renaming-object
alter function tarik_impor(uuid, text, uuid, uuid[], uuid[], uuid[], uuid[], boolean) rename to tarik_baris_impor;
revoke execute on function tarik_baris_impor(uuid, text, uuid, uuid[], uuid[], uuid[], uuid[], boolean) from setara_pekerja;
create function tarik_impor(berkas uuid, kabkota text, batal uuid, dibuat uuid[], lama uuid[], keluarga_dibuat uuid[],
    keluarga_lama uuid[], senama boolean) returns void
  language plpgsql security definer set search_path = pg_catalog, public set plan_cache_mode = force_custom_plan as $$
declare
  b record;
  sejak timestamptz;
  setuju integer;
begin
  select i.created_at, i.selesai_at into b from public.impor i where i.impor_id = berkas and i.kode_kabkota in (kabkota, '0000');
  select coalesce(min(s.waktu), b.created_at) into sejak from public.impor_setuju s where s.impor_id = berkas;
  select count(distinct t.petugas_id) into setuju from public.impor_tarik t where t.impor_id = berkas;
  if setuju < 2 and exists (
    select f.kepesertaan_id from public.kepesertaan f
    left join public.catatan_putusan p on p.catatan_id = f.catatan_id and p.kode_kabkota = f.kode_kabkota and p.diterima
    where f.kode_kabkota = kabkota and f.sumber in ('impor', 'ralat') and (f.warisan or p.diterima)
      and (f.individu_id = any (dibuat) or f.keluarga_id = any (keluarga_dibuat) or f.created_at between sejak and b.selesai_at
        and (f.individu_id = any (lama) or f.keluarga_id = any (keluarga_lama)))) then
    raise insufficient_privilege using message = 'one officer takes back no aid that counts';
  end if;
  perform public.tarik_baris_impor(berkas, kabkota, batal, dibuat, lama, keluarga_dibuat, keluarga_lama, senama);
end $$;
revoke execute on function tarik_impor(uuid, text, uuid, uuid[], uuid[], uuid[], uuid[], boolean) from public;
grant execute on function tarik_impor(uuid, text, uuid, uuid[], uuid[], uuid[], uuid[], boolean) to setara_pekerja;
