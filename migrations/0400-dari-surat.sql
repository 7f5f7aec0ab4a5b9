-- Somebody whom an outsider proposed gets a ticket of her own by letter. What she sends with it is marked, so that
-- neither sees the other's notes and photos.
alter table catatan add column dari_surat boolean;
alter table foto add column dari_surat boolean;

-- An SMS about a recorded death now falls back to a letter. Those that have long waited for an operator stay unsent.
update kabar set kanal = 'halaman'
where kode = 'individu.tercatat_meninggal' and kanal = 'sms' and status = 'antre' and created_at < jam() - interval '7 days';
