-- The visit's own answers to Kepmensos 262: {"lantai_tanah": false}. The dwelling's version also holds earlier answers,
-- and does not say which they are. Null: unknown.
alter table verifikasi add column kriteria jsonb;
