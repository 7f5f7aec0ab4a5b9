-- What a sealed payee's officer has still to ask her. A job keeps it.
alter table penanggung add column ditanya_id uuid;             -- the family whose aid she collects, while some of it are not sealed
alter table penanggung add column tenggat_tanya timestamptz; -- for asking whether she has left it; null once she has said no
alter table penanggung add column tenggat_uang timestamptz;  -- for asking about money that a bank has, and has not reported
alter table penanggung add column uang_aman timestamptz;     -- when she said that she has what was sent until then
grant update (ditanya_id, tenggat_tanya, tenggat_uang) on penanggung to setara_pekerja;
grant update (tenggat_tanya, tenggat_uang, uang_aman) on penanggung to setara_petugas;
