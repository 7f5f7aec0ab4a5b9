-- Somebody whom an outsider proposed gets a ticket of her own by letter. What she sends with it is marked, so that
-- neither sees the other's notes and photos.
alter table catatan add column dari_surat boolean;
alter table foto add column dari_surat boolean;
