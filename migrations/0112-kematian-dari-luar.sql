-- A death needs a source from outside the household: two statements of the family are one source.
-- The table of deaths is small.
-- squawk-ignore-file constraint-missing-not-valid, ban-drop-constraint

-- True for the deaths that were stored before this rule. They stay valid.
alter table kematian add column sebelum_aturan boolean not null default true;
alter table kematian alter column sebelum_aturan set default false;
alter table kematian drop constraint kematian_terbukti;
alter table kematian add constraint kematian_terbukti check (
  oleh <> oleh_kedua and (sumber <> sumber_kedua or sumber = 'keluarga' and sebelum_aturan));
alter policy lingkup on kematian with check (dalam_lingkup(kode_kabkota, null) and not sebelum_aturan);
create index kematian_keluarga on kematian (individu_id) where sumber = sumber_kedua;

-- `berhenti` is '-infinity' for the telephone on record of somebody who never asked for SMS. It gets only the report of
-- their own death (src/core/kabar/sms-target.ts). As before, and STOP ends that too.
create or replace function berhenti_sms(pengirim bytea) returns integer
  language plpgsql volatile security definer set search_path = pg_catalog, public as $$
declare
  jumlah integer;
  kini timestamptz := public.jam();
begin
  update public.sms_tujuan t set berhenti = kini
  where t.pengirim_bi = pengirim and (t.berhenti is null or t.berhenti = '-infinity');
  get diagnostics jumlah = row_count;
  return jumlah;
end $$;
