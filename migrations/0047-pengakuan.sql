-- An account counts as another human once a head has confirmed whose it is; a reviewer from outside sees one appeal.
-- The new checks ask the session that writes, so they say nothing about stored rows.
-- squawk-ignore-file constraint-missing-not-valid

-- A register that was installed before this rule only raises an alarm. A new one gets its row after the migrations.
alter table installation add column wajib_diakui boolean not null default true;
update installation set wajib_diakui = false;

-- Somebody has made sure that the keys and tokens which an account had at this time are in the right hands.
create table pengakuan (
  pengakuan_id uuid primary key,
  petugas_id uuid not null references petugas,
  oleh_penugasan_id uuid,                -- the appointment of the head; null: the operators' command line
  oleh_petugas_id uuid,
  oleh_peran text check (oleh_peran = 'kepala_opd'),
  oleh_wilayah text,
  waktu timestamptz not null default jam(),
  constraint pengakuan_oleh foreign key (oleh_penugasan_id, oleh_petugas_id, oleh_peran, oleh_wilayah)
    references penugasan (penugasan_id, petugas_id, peran, kode_wilayah),
  constraint pengakuan_orang_lain check (oleh_petugas_id <> petugas_id
    and num_nulls(oleh_penugasan_id, oleh_petugas_id, oleh_peran, oleh_wilayah) in (0, 4))
);
select sebar('pengakuan');
create index pengakuan_petugas on pengakuan (petugas_id);

-- False for a session whose key or token nobody has confirmed, on a register that asks for it.
create function diakui_sesi() returns boolean language sql stable parallel safe
  return coalesce(current_setting('app.belum_diakui', true), '') = '';

alter table pengakuan enable row level security;
create policy baca on pengakuan for select using (true);
create policy buat on pengakuan for insert with check (baru_saja(waktu) and diakui_sesi()
  and (current_user = 'setara_pekerja' or oleh_petugas_id = petugas_sesi() and oleh_peran = peran_sesi()));
grant select on pengakuan to setara_petugas, setara_nasional, setara_pekerja;
grant insert on pengakuan to setara_petugas, setara_pekerja;

-- Such a session fills in forms, as any citizen can. It is neither the first nor the second of two humans.
alter table peristiwa add constraint peristiwa_diakui check (
  petugas_id is null or kelas = 'pengisi' and kelas_kedua = '' or diakui_sesi()) not valid;
alter table paraf add constraint paraf_diakui check (diakui_sesi()) not valid;
alter table usul_tindakan add constraint usul_diakui check (sebab_penolakan is not null or diakui_sesi()) not valid;
alter table pencatatan add constraint pencatatan_diakui check (diakui_sesi()) not valid;
alter table telaah add constraint telaah_diakui check (diakui_sesi()) not valid;
alter table impor_setuju add constraint impor_setuju_diakui check (diakui_sesi()) not valid;
alter table musyawarah_izin add constraint musyawarah_izin_diakui check (diakui_sesi()) not valid;
alter table kematian_keterangan add constraint kematian_diakui check (diakui_sesi()) not valid;

-- Somebody from outside the office who reviews one appeal, because every verifikator had a part in its case. This is
-- no row of penugasan: nothing that looks for officers finds them. Of an appeal's rows only the newest counts.
create table penelaah_luar (
  petugas_id uuid primary key references petugas,
  perkara_id uuid not null,              -- the appeal
  urutan integer not null,
  akar_id uuid not null,                 -- the case whose decision it contests
  individu_id uuid,
  keluarga_id uuid,
  kode_wilayah text not null check (kode_wilayah ~ '^[0-9]{4}$'),
  sampai date not null,                  -- the day after the last one
  dasar text not null check (dasar ~ '\S'),
  oleh_penugasan_id uuid not null,
  oleh_petugas_id uuid not null,
  oleh_peran text not null check (oleh_peran = 'kepala_opd'),
  oleh_wilayah text not null,
  waktu timestamptz not null default jam(),
  constraint penelaah_luar_urutan unique (perkara_id, urutan),
  constraint penelaah_luar_oleh foreign key (oleh_penugasan_id, oleh_petugas_id, oleh_peran, oleh_wilayah)
    references penugasan (penugasan_id, petugas_id, peran, kode_wilayah),
  constraint penelaah_luar_sah check (oleh_petugas_id <> petugas_id and starts_with(kode_wilayah, oleh_wilayah))
);
select sebar('penelaah_luar');
alter table penelaah_luar enable row level security;
create policy baca on penelaah_luar for select using (true); -- read at signing in, before there is a session
create policy buat on penelaah_luar for insert with check (
  oleh_petugas_id = petugas_sesi() and oleh_peran = peran_sesi() and baru_saja(waktu) and diakui_sesi());
grant select on penelaah_luar to setara_petugas, setara_nasional, setara_pekerja;
grant insert on penelaah_luar to setara_petugas;

-- The head makes the reviewer's account and its link, and no link for any other account.
alter table petugas_undangan add column penelaah_id uuid;
alter table petugas_undangan add constraint petugas_undangan_penelaah foreign key (penelaah_id)
  references penelaah_luar (petugas_id) not valid;
grant insert on penelaah_luar to setara_nasional, setara_pekerja; -- for Citus's lock, as on petugas_kunci
create policy penelaah on petugas for insert with check (peran_sesi() = 'kepala_opd');
create policy penelaah on petugas_undangan for insert with check (
  peran_sesi() = 'kepala_opd' and oleh_petugas_id = petugas_sesi() and penelaah_id = petugas_id and jenis = 'pertama'
  and kode_wilayah <> '' and dalam_lingkup(kode_wilayah, null) and baru_saja(created_at));

-- The reviewer's session has no region, so every other policy refuses it. It has the ids of the appeal, its case, the
-- person and the family instead, and these policies give what a review needs.
create function ditelaah_sesi(id uuid) returns boolean language sql stable parallel safe
  return id = any (string_to_array(nullif(current_setting('app.ditelaah', true), ''), ',')::uuid[]);
create policy penelaah_baca on perkara for select to setara_petugas using (ditelaah_sesi(perkara_id));
create policy penelaah_ubah on perkara for update to setara_petugas using (ditelaah_sesi(perkara_id));
create policy penelaah_baca on peristiwa for select to setara_petugas using (ditelaah_sesi(perkara_id));
create policy penelaah_buat on peristiwa for insert to setara_petugas with check (
  ditelaah_sesi(perkara_id) and tindakan = 'reviewKeberatan' and petugas_id = petugas_sesi() and peran = peran_sesi()
  and baru_saja(waktu) and (not starts_with(syarat, 'tanpa_') or syarat = 'tanpa_' || pihak_luar));
create policy penelaah_baca on paraf for select to setara_petugas using (ditelaah_sesi(perkara_id));
create policy penelaah_buat on paraf for insert to setara_petugas with check (
  ditelaah_sesi(perkara_id) and tindakan = 'grantKeberatan' and petugas_id = petugas_sesi() and peran = peran_sesi()
  and baru_saja(waktu));
create policy penelaah_baca on pelaku for select to setara_petugas using (ditelaah_sesi(akar_id));
create policy penelaah_buat on pelaku for insert to setara_petugas with check (
  ditelaah_sesi(akar_id) and kelas = 'penelaah' and petugas_id = petugas_sesi());
create policy penelaah_baca on keberatan for select to setara_petugas using (ditelaah_sesi(perkara_id));
create policy penelaah_baca on verifikasi for select to setara_petugas using (ditelaah_sesi(perkara_id));
create policy penelaah_baca on musyawarah_beda for select to setara_petugas using (ditelaah_sesi(perkara_id));
create policy penelaah_baca on individu for select to setara_petugas using (ditelaah_sesi(individu_id));
create policy penelaah_baca on hunian for select to setara_petugas using (ditelaah_sesi(keluarga_id));
create policy penelaah_baca on penetapan_butir for select to setara_petugas using (
  ditelaah_sesi(individu_id) or ditelaah_sesi(keluarga_id));
create policy penelaah_baca on keys.subject_key for select to setara_petugas using (ditelaah_sesi(subject_id));
create policy penelaah_buat on audit for insert to setara_petugas with check (
  ditelaah_sesi(subject_id) and petugas_id = petugas_sesi() and peran = peran_sesi() and baru_saja(waktu));
alter table usul_tindakan add constraint usul_penelaah check (
  coalesce(current_setting('app.ditelaah', true), '') = '') not valid; -- its policy asks for no region

-- As before; and the reviewer is on duty as a verifikator, in a session for the appeal.
create or replace function bertugas(kabkota text) returns boolean
  language plpgsql volatile security definer set search_path = pg_catalog, public as $$
declare
  kini date := (public.jam() at time zone 'Asia/Jakarta')::date;
  oleh uuid := public.petugas_sesi();
  sebagai text := public.peran_sesi();
begin
  insert into public.penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
  select distinct oleh, sebagai, g.kode_wilayah, kini, kabkota from public.penugasan g
  where g.petugas_id = oleh and g.peran = sebagai and g.mulai <= kini and (g.sampai is null or g.sampai > kini)
    and (starts_with(kabkota, g.kode_wilayah) or starts_with(g.kode_wilayah, kabkota))
  on conflict do nothing;
  if sebagai = 'verifikator' and exists (select from public.penelaah_luar l
      where l.petugas_id = oleh and l.kode_wilayah = kabkota and l.sampai > kini and public.ditelaah_sesi(l.perkara_id)) then
    insert into public.penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
    values (oleh, sebagai, kabkota, kini, kabkota) on conflict do nothing;
  end if;
  return exists (select from public.penugasan_hari h
    where h.petugas_id = oleh and h.peran = sebagai and h.hari = kini and h.kode_kabkota = kabkota);
end $$;
