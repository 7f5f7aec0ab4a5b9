-- What a register of version 0.1.0 brings along when it is converted. Only the owner can write such rows.
-- squawk-ignore-file ban-drop-not-null, ban-drop-constraint

-- Its tickets have 11 characters and don't begin with their regency.
alter table tiket drop constraint tiket_check;
alter table tiket add constraint tiket_check check (starts_with(tiket, kode_kabkota) or length(tiket) = 11) not valid;

-- As before; and such a ticket is looked for in every regency.
create or replace function buka_tiket(kode text, pin bytea,
    out perkara_id uuid, out akar_id uuid, out jenis text, out sebagai text, out pengusul text, out kode_kabkota text)
  language plpgsql volatile security definer set search_path = pg_catalog, public as $$
#variable_conflict use_column
declare
  t public.tiket;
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
  select p.perkara_id, p.akar_id, p.jenis, t.sebagai, t.pengusul, p.kode_kabkota
  into perkara_id, akar_id, jenis, sebagai, pengusul, kode_kabkota
  from public.perkara p where p.perkara_id = t.perkara_id and p.kode_kabkota = t.kode_kabkota;
end $$;

-- It verified no certificate, and one officer recorded an electronic letter. The policy lets a batch begin only as
-- 'beku', and nobody may update this column.
alter table pengesahan add column format_lama boolean not null default false;
alter table pengesahan add constraint pengesahan_lama check (not format_lama or status <> 'beku') not valid;
alter table pengesahan drop constraint pengesahan_diperiksa;
alter table pengesahan add constraint pengesahan_diperiksa check (
  format_lama or (sidik_kunci is not null) = (tanda_tangan is not distinct from 'elektronik')) not valid;
alter table pengesahan drop constraint pengesahan_sah;
alter table pengesahan add constraint pengesahan_sah check (format_lama or
  num_nulls(disahkan_oleh, disahkan_at, tanda_tangan, berkas, pembanding_id, usul_id)
    = case when status in ('disahkan', 'dikirim') then 0 else 6 end
  and (status not in ('disahkan', 'dikirim') or surat_hash is not null)) not valid;

-- The minister decided a month alone, and could give a quota. The policies ask for an officer's session, so these
-- checks refuse both to everybody but the owner.
alter table penetapan alter column penugasan_kedua_id drop not null;
alter table penetapan alter column petugas_kedua_id drop not null;
alter table penetapan alter column tugas_kedua drop not null;
alter table penetapan add constraint penetapan_berdua check (
  num_nulls(penugasan_kedua_id, petugas_kedua_id, tugas_kedua) = 0 or petugas_sesi() is null) not valid;
alter table kuota drop constraint kuota_peran_check;
alter table kuota add constraint kuota_peran_check check (peran = 'pusdatin' or peran = 'kepala_opd' and pencatatan_id is not null
  or peran = 'menteri' and petugas_sesi() is null) not valid;
