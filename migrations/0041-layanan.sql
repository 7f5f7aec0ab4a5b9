-- No promise without somebody to keep it: notices that can't go by SMS, the regions that an installation serves, and
-- who has seen a PIN.
-- squawk-ignore-file constraint-missing-not-valid

-- The village never carries a letter to somebody with a case on the special path, whatever the letter is about. Who
-- writes the notice may not see that case, so this function looks, and tells nothing.
create function kabar_ke_tim(orang uuid[]) returns void
  language plpgsql volatile security definer set search_path = pg_catalog, public as $$
declare
  utama uuid[];
  tersembunyi uuid[];
begin
  -- merged records are one person
  utama := array(select coalesce(i.digabung_ke, i.individu_id) from public.individu i where i.individu_id = any (orang));
  orang := utama || array(select i.individu_id from public.individu i where i.digabung_ke = any (utama));
  tersembunyi := array(select coalesce(i.digabung_ke, i.individu_id) from public.perkara p
    join public.individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where p.individu_id = any (orang) and right(p.jalur, 6) = 'khusus');
  if cardinality(tersembunyi) = 0 then return; end if;
  tersembunyi := tersembunyi || array(select i.individu_id from public.individu i where i.digabung_ke = any (tersembunyi));
  update public.kabar k set pembawa = 'tim'
  where k.individu_id = any (tersembunyi) and k.status = 'antre' and k.pembawa = 'desa';
end $$;
revoke execute on function kabar_ke_tim(uuid[]) from public;
grant execute on function kabar_ke_tim(uuid[]) to setara_petugas, setara_nasional, setara_pekerja;
select kabar_ke_tim(array(select distinct individu_id from perkara where right(jalur, 6) = 'khusus'));

-- A notice that can't go by SMS becomes a letter.
grant update (kanal) on kabar to setara_pekerja;

-- The regencies that this installation serves; '0000' is the whole nation. Only the owner changes the list.
create table layanan (
  kode_wilayah text primary key check (kode_wilayah ~ '^[0-9]{4}$')
);
select sebar('layanan');
insert into layanan values ('0000');
grant select on layanan to setara_petugas, setara_nasional, setara_pekerja, setara_publik;

-- A new case names the row that serves it. Stored cases stay when that row goes, with their appeals, and with what the
-- system begins about their people.
alter table perkara add column layanan text default '0000';
alter table perkara add constraint perkara_layanan foreign key (layanan)
  references layanan (kode_wilayah) on delete set null not valid;
alter policy buat on perkara with check (
  dalam_lingkup(kode_kabkota, kode_desa) and perkara_tampak(akar_id)
  and (layanan in ('0000', kode_kabkota) or akar_id <> perkara_id or peran_sesi() = 'sistem'));

-- The office's answer to a case that was stored for a region that is not served. The case keeps its status, so it goes
-- on if the region is served again.
create table jawaban_luar (
  jawaban_id uuid not null,
  perkara_id uuid not null,
  akar_id uuid not null,
  subject_id uuid not null,              -- whose key encrypts the text
  kata_enc bytea not null,
  petugas_id uuid not null,
  waktu timestamptz not null default jam(),
  kode_kabkota text not null,
  primary key (jawaban_id, kode_kabkota),
  constraint jawaban_luar_perkara foreign key (perkara_id, akar_id, kode_kabkota)
    references perkara (perkara_id, akar_id, kode_kabkota)
);
select sebar('jawaban_luar', 'kode_kabkota');
create index jawaban_luar_akar on jawaban_luar (akar_id);
alter table jawaban_luar enable row level security;
create policy baca on jawaban_luar for select using (
  dalam_lingkup(kode_kabkota, null) and perkara_tampak(akar_id) and peran_sesi() in ('pembuat', 'subjek'));
grant select on jawaban_luar to setara_petugas;

-- The open cases of regions that are not served, for a head or verifikator who is appointed in a served one today.
-- Complaints only for an inspector.
create function perkara_luar() returns table (perkara_id uuid, akar_id uuid, jenis text, jalur text, individu_id uuid,
    kode_desa text, kode_kabkota text, created_at timestamptz, dijawab timestamptz)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
#variable_conflict use_column
declare
  kini date := (public.jam() at time zone 'Asia/Jakarta')::date;
  oleh uuid := public.petugas_sesi();
  sebagai text := public.peran_sesi();
  dilayani text[] := array(select l.kode_wilayah from public.layanan l);
  lain text[];
begin
  if '0000' = any (dilayani) or not exists (
    select from public.penugasan g join public.layanan l on starts_with(l.kode_wilayah, g.kode_wilayah)
    where g.petugas_id = oleh and g.peran = sebagai and g.peran in ('kepala_opd', 'verifikator', 'pengawas')
      and g.mulai <= kini and (g.sampai is null or g.sampai > kini)) then
    return;
  end if;
  lain := array(select w.kode from public.wilayah w join public.wilayah v on v.kode = w.kode_induk
    where v.kode_induk is null and w.kode <> all (dilayani));
  return query select p.perkara_id, p.akar_id, p.jenis, p.jalur, p.individu_id, p.kode_desa, p.kode_kabkota, p.created_at,
      (select max(j.waktu) from public.jawaban_luar j
       where j.akar_id = p.akar_id and j.perkara_id = p.perkara_id and j.kode_kabkota = p.kode_kabkota)
    from public.perkara p
    where p.kode_kabkota = any (lain) and p.tenggat is not null and p.jenis not in ('rujukan', 'perbaikan', 'kejadian')
      and (p.jenis = 'pengaduan') = (sebagai = 'pengawas');
end $$;

-- The only way to write an answer. False: the case is none of those.
create function jawab_luar(jawaban uuid, kasus uuid, kunci uuid, kata bytea) returns boolean
  language plpgsql volatile security definer set search_path = pg_catalog, public as $$
declare
  oleh uuid := public.petugas_sesi();
  k record;
begin
  select * into k from public.perkara_luar() l where l.perkara_id = kasus;
  if not found then return false; end if;
  insert into public.jawaban_luar (jawaban_id, perkara_id, akar_id, subject_id, kata_enc, petugas_id, kode_kabkota)
  values (jawaban, kasus, k.akar_id, kunci, kata, oleh, k.kode_kabkota) on conflict do nothing;
  return true;
end $$;
revoke execute on function perkara_luar(), jawab_luar(uuid, uuid, uuid, bytea) from public;
grant execute on function perkara_luar(), jawab_luar(uuid, uuid, uuid, bytea) to setara_petugas;

-- On a cluster no transaction works under two roles on rows that it changes. So these two have the rights of their caller
-- there, as lepas_nik() has, and the program widens the session for them.
do $$ begin
  if exists (select from pg_extension where extname = 'citus') then
    alter function kabar_ke_tim(uuid[]) security invoker;
    alter function jawab_luar(uuid, uuid, uuid, bytea) security invoker;
    create policy buat on jawaban_luar for insert with check (dalam_lingkup(kode_kabkota, null)
      and petugas_id = petugas_sesi() and peran_sesi() in ('kepala_opd', 'verifikator', 'pengawas') and baru_saja(waktu));
    grant insert on jawaban_luar to setara_petugas;
  end if;
end $$;

-- Whether only the holder has seen the PIN (null: not known, as in stored tickets), and when the ticket was opened last.
alter table tiket add column pin_sendiri boolean;
alter table tiket add column dibuka timestamptz[] not null default '{}';
grant update (pin_sendiri, dibuka) on tiket to setara_petugas, setara_nasional, setara_pekerja;
