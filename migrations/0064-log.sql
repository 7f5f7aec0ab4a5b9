-- The public log (docs/manual/public-log.md). Everything in log_tile and log_checkpoint is published.
create table log_checkpoint (
  satu boolean primary key default true check (satu),
  vkey text not null,                    -- the newest verifier key
  ukuran bigint not null check (ukuran >= 0),
  catatan text not null                  -- the signed note, with the cosignatures of witnesses
);
select sebar('log_checkpoint');

-- Level -1 holds the entries. The last tile of each level grows; a narrower one is its beginning.
create table log_tile (
  tingkat smallint not null check (tingkat >= -1),
  nomor bigint not null check (nomor >= 0),
  isi bytea not null,
  primary key (tingkat, nomor)
);
alter table log_tile alter column isi set storage external;
select sebar('log_tile');

-- Where each leaf stands, by the first 16 bytes of its hash. No leaf is added twice.
create table log_leaf (
  sidik uuid primary key,
  nomor bigint not null
);
select sebar('log_leaf');

-- What only the sequencer needs.
create table log_sequencer (
  satu boolean primary key default true check (satu),
  origin text not null,
  kunci jsonb not null,                  -- [{ garam, sampai }]: what the signing keys are derived from, the newest first
  tempat text not null,                  -- this copy of the database; another one means that it was restored
  kursor bigint not null,                -- rows of audit up to this n are in the log, except those in celah
  celah jsonb not null                   -- [[from, to, since]]: numbers whose transaction may still commit
);
select sebar('log_sequencer');

grant select on log_checkpoint, log_tile to setara_publik;
grant select on log_checkpoint, log_tile, log_leaf, log_sequencer to setara_petugas, setara_nasional, setara_pekerja;
grant insert, update on log_checkpoint, log_tile, log_sequencer to setara_pekerja;
grant insert on log_leaf to setara_pekerja;
grant select on sequence audit_n_seq to setara_pekerja;
