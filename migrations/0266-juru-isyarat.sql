-- The sign-language interpreters whom a social office has named. The public may know only that there are some.
alter table kantor add column juru_isyarat text, add column ada_juru_isyarat boolean not null default false;
alter table kantor add constraint kantor_juru_isyarat check (ada_juru_isyarat = (juru_isyarat is not null)) not valid;
grant select (ada_juru_isyarat) on kantor to setara_publik;
