-- What became of a notice after a carrier took it, and WhatsApp as a carrier for who chose it.

-- The carrier of the last attempt. Null: it was sent before reports were asked for, so none is awaited.
alter table sms_kirim add column lewat text;
-- 'sampai': it reached the telephone, which does not show that the person read it. 'diam': no report came in time.
alter table sms_kirim add column hasil text;
alter table sms_kirim add constraint sms_kirim_lewat check (lewat in ('sms', 'whatsapp')) not valid;
alter table sms_kirim add constraint sms_kirim_hasil check (hasil in ('sampai', 'gagal', 'diam')) not valid;
-- squawk-ignore require-concurrent-index-creation
create index sms_kirim_menunggu on sms_kirim (lower(ltrim(pesan_id, '0'))) where lewat is not null and hasil is null;
grant update (lewat, hasil) on sms_kirim to setara_pekerja;

-- The keyed hash of the number that chose WhatsApp. The choice holds while it is the person's number.
alter table sms_tujuan add column whatsapp_bi bytea;

-- Chooses WhatsApp for the notices that go to this number, or takes the choice back. It revives none that were stopped:
-- somebody else may have the telephone now. Only somebody who can compute the keyed hash can call it.
create function pilih_whatsapp(pengirim bytea, pilih boolean) returns integer
  language plpgsql volatile security definer set search_path = pg_catalog, public as $$
declare
  jumlah integer;
  pilihan bytea := case when pilih then pengirim end;
begin
  update public.sms_tujuan t set whatsapp_bi = pilihan where t.pengirim_bi = pengirim and t.berhenti is null;
  get diagnostics jumlah = row_count;
  return jumlah;
end $$;
revoke execute on function pilih_whatsapp(bytea, boolean) from public;
grant execute on function pilih_whatsapp(bytea, boolean) to setara_petugas;

-- Keyed hashes of the ids of WhatsApp messages that were answered: WhatsApp may deliver one again for seven days.
create table pesan_dijawab (
  pesan_bi bytea primary key,
  kedaluwarsa timestamptz not null
);
select sebar('pesan_dijawab', 'pesan_bi');
alter table pesan_dijawab enable row level security;
create policy sistem on pesan_dijawab to setara_pekerja using (peran_sesi() = 'sistem');
grant select, insert, delete on pesan_dijawab to setara_pekerja;

-- squawk-ignore ban-drop-constraint
alter table sambungan drop constraint sambungan_nama_check;
alter table sambungan add constraint sambungan_nama_check check (nama in ('dukcapil', 'sms', 'surel', 'whatsapp')) not valid;
