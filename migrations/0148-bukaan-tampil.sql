-- Whose names the officer was shown in this hour without opening them: search results, lists, and the relatives on a family's page.
-- They have a budget of their own, so that reading a list does not close the counter.
alter table bukaan add column tampil uuid[] not null default '{}';
grant update (tampil) on bukaan to setara_petugas, setara_nasional;
