-- squawk-ignore-file require-concurrent-index-creation
-- Home pages and lists look for the few files whose aid waits, and for later files that name their proposals.
create index impor_ditahan on impor (kode_kabkota) where susunan ->> 'ditahan' is not null;
create index impor_baris_perkara on impor_baris (perkara_id) where perkara_id is not null;
