-- A file's sender must not learn of somebody whom she can't see, so such a doubt is for those who work on cases.
alter table pasangan_ragu add column tersembunyi boolean not null default false;
alter policy lingkup on pasangan_ragu using (likely(
  dalam_lingkup(kode_kabkota, null) and (not tersembunyi or segel_tampak(2::smallint))));

-- A row whose NIK and name are both mistyped is found in other villages by its birth date.
create index if not exists individu_lahir on individu (tanggal_lahir, kode_kabkota) where tanggal_lahir is not null;
