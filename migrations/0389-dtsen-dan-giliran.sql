-- Whether the office's visits ask the questions that only DTSEN needs.
alter table kantor add column tanya_dtsen boolean not null default true;

-- What a day's visits in the village would change. It orders the villages in "who is due".
alter table jumlah_keluarga add column hasil_sehari smallint;
alter table jumlah_keluarga add column sebab_sehari text;
alter table jumlah_keluarga add constraint jumlah_keluarga_sebab
  check (sebab_sehari in ('awaited', 'events', 'contradictions', 'stale', 'none')) not valid;
