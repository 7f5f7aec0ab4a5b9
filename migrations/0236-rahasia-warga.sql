-- squawk-ignore-file require-concurrent-index-deletion
-- A secret appeal must not be the reason why another is refused: the refusal would tell of it.
alter table keberatan add column ulangan integer not null default 0;
comment on column keberatan.ulangan is 'Above 0 for a further appeal against one decision, where it or an earlier one is secret.';
drop index keberatan_satu;
create unique index keberatan_satu
  on keberatan (akar_id, atas_urutan, coalesce(program, ''), coalesce(periode, ''), ulangan, kode_kabkota) where berlaku;

-- A sender's own words for a payment's status, and officers' reasons for a reversal or a finding, are encrypted. The plain
-- columns hold '[terkunci]'. No fingerprint covers them. A job encrypts stored rows.
alter table pembayaran add column kata_pengirim_enc bytea;
alter table pembayaran_batal add column keterangan_enc bytea;
alter table pembayaran_putusan add column keterangan_enc bytea;
grant update (kata_pengirim_enc) on pembayaran to setara_pekerja;
grant update (keterangan_enc) on pembayaran_batal to setara_pekerja;
grant update (keterangan_enc) on pembayaran_putusan to setara_pekerja;
create index if not exists pembayaran_polos on pembayaran (kode_kabkota) where kata_pengirim <> '[terkunci]';
