-- A household's card is a ticket of a case of the kind akses. It holds while the household is as it was printed.
create table kartu_akses (
  perkara_id uuid not null,
  keluarga_id uuid not null,             -- for somebody without a family, their own id
  anggota uuid[] not null,               -- the members whom the village knew then
  diganti_pada timestamptz,              -- when a newer card replaced it
  kode_kabkota text not null,
  primary key (perkara_id, kode_kabkota),
  constraint kartu_perkara foreign key (perkara_id, kode_kabkota) references perkara (perkara_id, kode_kabkota)
);
select sebar('kartu_akses', 'kode_kabkota');
create unique index kartu_satu on kartu_akses (keluarga_id, kode_kabkota) where diganti_pada is null;
alter table kartu_akses enable row level security;
create policy baca on kartu_akses for select using (dalam_lingkup(kode_kabkota, null));
create policy buat on kartu_akses for insert with check (dalam_lingkup(kode_kabkota, null));
create policy ganti on kartu_akses for update
  using (dalam_lingkup(kode_kabkota, null) and diganti_pada is null) with check (diganti_pada is not null);
grant select, insert, update (diganti_pada) on kartu_akses to setara_petugas;
grant select on kartu_akses to setara_nasional, setara_pekerja;
select pasang_segel('kartu_akses');

-- Each request for a code by SMS, whether or not it names anybody. The code is derived from its id and a key.
create table kode_masuk (
  kode_masuk_id uuid not null,
  salah smallint not null default 0,     -- wrong codes that were typed
  individu_id uuid,                      -- to whom, and to which telephone, it went; null: to nobody
  pengirim_bi bytea,
  created_at timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (kode_masuk_id, kode_kabkota),
  constraint kode_masuk_salah check (salah between 0 and 5)
);
select sebar('kode_masuk', 'kode_kabkota');
create index kode_masuk_orang on kode_masuk (individu_id) where individu_id is not null;
create index kode_masuk_telepon on kode_masuk (pengirim_bi) where pengirim_bi is not null;
alter table kode_masuk enable row level security;
create policy lingkup on kode_masuk using (dalam_lingkup(kode_kabkota, null) and peran_sesi() = 'sistem');
grant select, insert, update (salah, individu_id, pengirim_bi), delete on kode_masuk to setara_pekerja;

-- A card, and a ticket that a code gave, can end although their PIN is right. They then answer like a wrong PIN, the
-- same whether somebody has moved away or is protected.
create or replace function buka_tiket(kode text, pin bytea,
    out perkara_id uuid, out akar_id uuid, out jenis text, out sebagai text, out pengusul text, out kode_kabkota text)
  language plpgsql volatile security definer set search_path = pg_catalog, public as $$
#variable_conflict use_column
declare
  t public.tiket;
  p public.perkara;
  k public.kartu_akses;
begin
  perform pg_advisory_xact_lock(5374, hashtext(kode));
  if exists (select from public.tiket_gagal g
             where g.tiket = kode and g.jumlah >= 5 and g.terakhir > public.jam() - interval '1 hour') then
    return;
  end if;
  if length(kode) = 11 then
    select * into t from public.tiket x where x.tiket = kode;
  else
    select * into t from public.tiket x where x.tiket = kode and x.kode_kabkota = left(kode, 4);
  end if;
  if t.tiket is null then return; end if;
  if t.pin_bi is distinct from pin then
    insert into public.tiket_gagal as g (tiket, jumlah, terakhir) values (kode, 1, public.jam())
    on conflict (tiket) do update
      set jumlah = case when g.terakhir > public.jam() - interval '1 hour' then g.jumlah + 1 else 1 end,
          terakhir = public.jam();
    return;
  end if;
  delete from public.tiket_gagal g where g.tiket = kode;
  select * into p from public.perkara x where x.perkara_id = t.perkara_id and x.kode_kabkota = t.kode_kabkota;

  if p.jenis = 'akses' and p.jalur in ('kartu', 'telepon') and not exists (select from public.individu i
      where i.individu_id = p.individu_id and i.kode_kabkota = t.kode_kabkota
        and i.status_hidup = 'hidup' and i.protection_level = 'biasa') then
    return;
  end if;
  if p.jenis = 'akses' and p.jalur = 'telepon' and t.created_at < public.jam() - interval '1 day' then return; end if;
  if p.jenis = 'akses' and p.jalur = 'kartu' then
    select * into k from public.kartu_akses x
    where x.perkara_id = t.perkara_id and x.kode_kabkota = t.kode_kabkota and x.diganti_pada is null;
    if k.perkara_id is null then return; end if;
    -- who has died has taken no copy along
    if cardinality(k.anggota) > (select count(*) from public.individu i
        left join public.anggota_keluarga a
          on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
        where i.individu_id = any (k.anggota) and i.kode_kabkota = t.kode_kabkota and i.kode_desa = p.kode_desa
          and i.protection_level = 'biasa' and (i.status_hidup = 'meninggal' or i.status_hidup = 'hidup'
            and i.digabung_ke is null and coalesce(a.keluarga_id, i.individu_id) = k.keluarga_id)) then
      return;
    end if;
  end if;

  select p.perkara_id, p.akar_id, p.jenis, t.sebagai, t.pengusul, p.kode_kabkota
  into perkara_id, akar_id, jenis, sebagai, pengusul, kode_kabkota;
end $$;
