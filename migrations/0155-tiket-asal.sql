-- A report that is sent from "Bantuan saya" has a ticket of its own, which opens the same page. `asal_id` is the case whose
-- ticket it was sent with, and `asal_pin_bi` that ticket's PIN at the time: when that PIN ends, so does the tie.
alter table tiket add column asal_id uuid, add column asal_pin_bi bytea;
grant update (asal_id, asal_pin_bi) on tiket to setara_petugas;
