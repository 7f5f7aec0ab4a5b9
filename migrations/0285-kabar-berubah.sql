-- What a notice of changed data is about: codes of src/core/kabar/changes.ts, with spaces between them. Never a value.
alter table kabar add column berubah text;
