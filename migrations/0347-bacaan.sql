-- The program has answered every message of this request, so an officer only reads it, in the day's batch.
alter table pertolongan add column bacaan boolean not null default false;
grant update (bacaan) on pertolongan to setara_pekerja;
-- An officer who reads a danger in it makes it urgent.
grant update (bacaan, mendesak, pasti, tenggat) on pertolongan to setara_petugas, setara_nasional;
