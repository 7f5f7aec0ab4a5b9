-- What kind of work an open pair is (src/records/ganda/triage). Stored, because every home page counts pairs.
-- Null: not sorted yet, which counts as a task.
alter table pasangan add column pilahan text, add column dipilah_pada timestamptz;
alter table pasangan add constraint pasangan_pilahan check (pilahan in ('usulan', 'bantuan', 'pasti', 'luang')) not valid;
-- A pair of its batch was two people, so it joins no batch again.
alter table pasangan add column satu_satu boolean not null default false;
grant update (pilahan, dipilah_pada, satu_satu) on pasangan to setara_petugas, setara_nasional, setara_pekerja;
