-- Members who left a place within its period count where the period's first order has them.
alter table hak_ralat add column dilepas uuid[] not null default '{}';  -- left before it had an order
alter table hak_ralat add column dipegang uuid[] not null default '{}'; -- in its order, though a corrected list has them elsewhere
alter table hak_ralat add column naik boolean not null default false;   -- the amount is added to the list's rate
-- squawk-ignore ban-drop-constraint
alter table hak_ralat drop constraint hak_ralat_sebab_check;
alter table hak_ralat add constraint hak_ralat_sebab check (
  sebab in ('terhitung', 'meninggal', 'batal', 'pulih', 'susulan', 'dilepas', 'dipegang', 'dibawa')) not valid;
