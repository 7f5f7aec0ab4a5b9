-- A person with two records counts once in a period.
alter table hak_ralat add column ganda uuid[] not null default '{}'; -- members who count under another record
-- squawk-ignore ban-drop-constraint
alter table hak_ralat drop constraint hak_ralat_sebab;
alter table hak_ralat add constraint hak_ralat_sebab check (
  sebab in ('terhitung', 'meninggal', 'batal', 'pulih', 'susulan', 'dilepas', 'dipegang', 'dibawa', 'ganda')) not valid;
