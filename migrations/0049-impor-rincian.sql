-- An import keeps the account of its file, the words of its refusal, and whether its job has failed.

-- Sheets, columns, rows and unknown words, as JSON. It quotes the file, so it is encrypted with the file's key.
alter table impor add column rincian_enc bytea;
-- {pesan, langkah} of a refusal that names a limit or a format; null: the words follow from `penolakan`.
alter table impor add column penolakan_teks jsonb;
-- The cursor at which its job last failed. While the cursor stands there, the page says so.
alter table impor add column macet_di integer;

grant update (rincian_enc, penolakan_teks, macet_di) on impor to setara_petugas, setara_nasional, setara_pekerja;
