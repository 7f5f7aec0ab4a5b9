-- A secret appeal must not be the reason why another is refused: the refusal would tell of it.
alter table keberatan add column ulangan integer not null default 0;
comment on column keberatan.ulangan is 'Above 0 for a further appeal against one decision, where it or an earlier one is secret.';
drop index keberatan_satu;
create unique index keberatan_satu
  on keberatan (akar_id, atas_urutan, coalesce(program, ''), coalesce(periode, ''), ulangan, kode_kabkota) where berlaku;
