-- An imported register, or a file of deciles, can be taken back.

-- True: storing it filled impor_jejak and desil.impor_id. Null for a file that an earlier version began to store.
alter table impor add column berjejak boolean;
grant update (berjejak) on impor to setara_petugas, setara_nasional, setara_pekerja;
alter table desil add column impor_id uuid; -- the file that stored it

-- What a file changed about people who were here before, where the changed row has no time of its own. The people and
-- families that a file made can be told from their ids, so a first register writes no row here.
create table impor_jejak (
  impor_id uuid not null,
  -- 'terdaftar': the file listed them; 'penerima': they were listed for its aid; 'anggota': it placed them in a family;
  -- 'kartu': it gave their family a card; 'tetap': they were kept when it was taken back
  hal text not null check (hal in ('terdaftar', 'penerima', 'anggota', 'kartu', 'tetap')),
  individu_id uuid not null,
  keluarga_id uuid,                      -- 'anggota': their family before, null without one; 'kartu': that family
  hubungan_keluarga smallint,            -- 'anggota': before
  kode_kabkota text not null,            -- of the person
  primary key (impor_id, hal, individu_id, kode_kabkota)
);
select sebar('impor_jejak', 'kode_kabkota');
alter table impor_jejak enable row level security;
create policy baca on impor_jejak for select using (
  dalam_lingkup(kode_kabkota, null) and peran_sesi() in ('admin_kabkota', 'pusdatin', 'sistem'));
-- Only a role that can list somebody notes a listing, because taking the file back ends it.
create policy buat on impor_jejak for insert with check (dalam_lingkup(kode_kabkota, null) and (
  hal in ('anggota', 'kartu') and peran_sesi() in ('admin_kabkota', 'pusdatin')
  or hal = 'terdaftar' and current_user = 'setara_nasional'
  or hal in ('penerima', 'tetap') and current_user = 'setara_pekerja'));
grant select, insert on impor_jejak to setara_petugas, setara_nasional, setara_pekerja;

-- An officer's word that a file is to be taken back. Each officer can only write their own name.
create table impor_tarik (
  tarik_id uuid not null,
  impor_id uuid not null,
  sidik_bi bytea not null,               -- of the import, for officers who send the same file and may not see that import
  sebab text not null,
  menentukan boolean not null,           -- false: the first of two officers
  petugas_id uuid not null,
  waktu timestamptz not null default jam(),
  selesai_at timestamptz,
  kode_kabkota text not null,            -- of the import
  primary key (tarik_id, kode_kabkota),
  constraint impor_tarik_diakui check (diakui_sesi()),
  foreign key (impor_id, kode_kabkota) references impor (impor_id, kode_kabkota)
);
select sebar('impor_tarik', 'kode_kabkota');
alter table impor_tarik enable row level security;
create policy baca on impor_tarik for select using (
  (dalam_lingkup(kode_kabkota, null) or kode_kabkota = '0000') and peran_sesi() in ('admin_kabkota', 'pusdatin', 'sistem'));
create policy buat on impor_tarik for insert with check (
  dalam_lingkup(kode_kabkota, null) and petugas_id = petugas_sesi() and baru_saja(waktu) and selesai_at is null
  and peran_sesi() in ('admin_kabkota', 'pusdatin'));
create policy selesai on impor_tarik for update using (dalam_lingkup(kode_kabkota, null));
grant select, insert on impor_tarik to setara_petugas, setara_nasional;
grant select, update (selesai_at) on impor_tarik to setara_pekerja;

-- No serving role may remove a fact or end a listing. This function does both for one regency: only for a file that as many
-- officers have taken back as storing it needed, and only with rows that this file wrote.
-- `dibuat`, `keluarga_dibuat`: the people and families that it made; `lama`, `keluarga_lama`: those that were here before;
-- `batal`: the event that says why its people do not exist; `senama`: also deciles without an import that have its source and day.
create function tarik_impor(berkas uuid, kabkota text, batal uuid, dibuat uuid[], lama uuid[], keluarga_dibuat uuid[],
    keluarga_lama uuid[], senama boolean) returns void
  language plpgsql security definer set search_path = pg_catalog, public set plan_cache_mode = force_custom_plan as $$
declare
  b record;
  sejak timestamptz;
  awal uuid;
  akhir uuid;
  setuju integer;
  nik bytea[];
begin
  select i.sidik_bi, i.asal, i.tanggal::text as versi, i.terdaftar_sejak, i.created_at, i.selesai_at into b from public.impor i
  where i.impor_id = berkas and i.tahap = 'selesai' and i.tujuan <> 'usulan' and i.kode_kabkota in (kabkota, '0000');
  select case when bool_or(t.menentukan) then count(distinct t.petugas_id) else 0 end into setuju
  from public.impor_tarik t where t.impor_id = berkas;
  if b.selesai_at is null or setuju < (case when b.terdaftar_sejak is null then 1 else 2 end) then
    raise insufficient_privilege using message = 'this import was not taken back';
  end if;
  select coalesce(min(s.waktu), b.created_at) into sejak from public.impor_setuju s where s.impor_id = berkas;
  awal := rpad(left(encode(b.sidik_bi, 'hex'), 6), 32, '0')::uuid;
  akhir := rpad(left(encode(b.sidik_bi, 'hex'), 6), 32, 'f')::uuid;
  if exists (select from unnest(dibuat || keluarga_dibuat) as d (id) where d.id not between awal and akhir) then
    raise insufficient_privilege using message = 'this import did not make them';
  end if;

  nik := array(select i.nik_bi from public.individu i
    where i.individu_id = any (dibuat) and i.kode_kabkota = kabkota and i.nik_bi is not null);
  update public.individu i set batal_id = batal, terdaftar_sejak = null, nama_norm = null, kunci_cari = null,
    lahir_nama_bi = null, nama_ibu_kandung_bi = null, nik_bi = null, nomor_sementara = null, rentan_enc = null
  where i.individu_id = any (dibuat) and i.kode_kabkota = kabkota;
  delete from public.nik_indeks n where n.nik_bi = any (nik) and n.individu_id between awal and akhir;

  update public.individu i set terdaftar_sejak = null from public.impor_jejak j
  where j.impor_id = berkas and j.hal in ('terdaftar', 'penerima') and j.kode_kabkota = kabkota and j.individu_id = any (lama)
    and i.individu_id = j.individu_id and i.kode_kabkota = j.kode_kabkota;
  update public.anggota_keluarga a set keluarga_id = j.keluarga_id, hubungan_keluarga = j.hubungan_keluarga
  from public.impor_jejak j
  where j.impor_id = berkas and j.hal = 'anggota' and j.kode_kabkota = kabkota and j.individu_id = any (lama)
    and j.keluarga_id is not null and a.individu_id = j.individu_id and a.kode_kabkota = j.kode_kabkota and a.sampai is null;
  delete from public.anggota_keluarga a using public.impor_jejak j
  where j.impor_id = berkas and j.hal = 'anggota' and j.kode_kabkota = kabkota and j.individu_id = any (lama)
    and j.keluarga_id is null and a.individu_id = j.individu_id and a.kode_kabkota = j.kode_kabkota and a.sampai is null;
  delete from public.anggota_keluarga a where a.individu_id = any (dibuat) and a.kode_kabkota = kabkota and a.sampai is null;
  delete from public.anggota_keluarga a
  where a.keluarga_id = any (keluarga_dibuat) and a.kode_kabkota = kabkota and a.sampai is null;
  update public.keluarga k set no_kk_bi = null, no_kk_enc = null from public.impor_jejak j
  where j.impor_id = berkas and j.hal = 'kartu' and j.kode_kabkota = kabkota and j.keluarga_id = any (keluarga_lama)
    and k.keluarga_id = j.keluarga_id and k.kode_kabkota = j.kode_kabkota;
  -- without its card, the next file does not find the emptied family
  update public.keluarga k set no_kk_bi = null, no_kk_enc = null
  where k.keluarga_id = any (keluarga_dibuat) and k.kode_kabkota = kabkota;

  delete from public.kepesertaan f
  where f.kode_kabkota = kabkota and f.sumber in ('impor', 'ralat') and f.pencatatan_id is null
    and (f.individu_id = any (dibuat) or f.keluarga_id = any (keluarga_dibuat));
  delete from public.kepesertaan f
  where f.kode_kabkota = kabkota and f.sumber in ('impor', 'ralat') and f.pencatatan_id is null
    and f.created_at between sejak and b.selesai_at and (f.individu_id = any (lama) or f.keluarga_id = any (keluarga_lama));
  delete from public.hunian h where h.keluarga_id = any (keluarga_dibuat) and h.kode_kabkota = kabkota and h.sumber = 'impor';
  -- a file that completes a dwelling keeps its source and date
  delete from public.hunian h
  where h.keluarga_id = any (keluarga_lama) and h.kode_kabkota = kabkota and h.created_at between sejak and b.selesai_at
    and (h.sumber = 'impor' or exists (select from public.hunian e
      where e.hunian_id = h.hunian_id and e.versi = h.versi - 1 and e.kode_kabkota = h.kode_kabkota
        and e.sumber = h.sumber and e.tanggal_sumber = h.tanggal_sumber));
  delete from public.desil d where d.keluarga_id = any (keluarga_dibuat) and d.kode_kabkota = kabkota;
  delete from public.desil d where d.keluarga_id = any (keluarga_lama) and d.kode_kabkota = kabkota
    and (d.impor_id = berkas or senama and d.impor_id is null and d.sumber = b.asal and d.versi in (b.versi, b.versi || '.1'));
end $$;
revoke execute on function tarik_impor(uuid, text, uuid, uuid[], uuid[], uuid[], uuid[], boolean) from public;
grant execute on function tarik_impor(uuid, text, uuid, uuid[], uuid[], uuid[], uuid[], boolean) to setara_pekerja;
