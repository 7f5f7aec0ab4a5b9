-- A secret request no longer stops the notices to a known person's number: anybody can send one. Only its own case is kept
-- from that number.
alter table sms_tujuan add column tanpa_perkara uuid[] not null default '{}';
comment on column sms_tujuan.tanpa_perkara is 'Secret cases that named another number, or none. Their notices go by letter.';
grant update (tanpa_perkara) on sms_tujuan to setara_petugas, setara_pekerja;

-- LUPA passes over a secret case, so that it answers as it would without one.
create or replace function tiket_sms(pengirim bytea, out tiket text, out perkara_id uuid, out kode_kabkota text)
  language plpgsql stable security definer set search_path = pg_catalog, public as $$
begin
  select t.tiket, t.perkara_id, t.kode_kabkota into tiket, perkara_id, kode_kabkota from public.sms_tujuan s
  join public.perkara p on p.individu_id = s.individu_id and p.kode_kabkota = s.kode_kabkota
  join public.tiket t on t.perkara_id = p.perkara_id and t.kode_kabkota = p.kode_kabkota
  join public.individu i on i.individu_id = s.individu_id and i.kode_kabkota = s.kode_kabkota
  where s.pengirim_bi = pengirim and s.berhenti is null and i.protection_level = 'biasa' and p.jenis = 'usulan'
    and p.jalur <> 'khusus' and t.sebagai = 'pembuat' and t.pengusul is distinct from 'lain'
  order by t.created_at desc limit 1;
end $$;
