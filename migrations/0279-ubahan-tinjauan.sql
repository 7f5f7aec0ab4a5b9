-- A change that moves no aid is shown to a second officer only when a month's sample draws it ('sampel'), or when a
-- drawn change of the same officer was refused ('penolakan').
alter table ubahan add column tinjauan text, add column ditinjau_pada timestamptz;
alter table ubahan add constraint ubahan_tinjauan
  check (tinjauan in ('sampel', 'penolakan') and (tinjauan is null) = (ditinjau_pada is null)) not valid;
create index ubahan_sampel on ubahan (kode_kabkota, ditinjau_pada) where tinjauan = 'sampel';
grant update (tinjauan, ditinjau_pada) on ubahan to setara_pekerja;

-- The note has no other reason, so it is a row of a batch and no task of its own.
alter table ubahan_catatan add column tinjauan text;
alter table ubahan_catatan add constraint ubahan_catatan_tinjauan check (tinjauan in ('sampel', 'penolakan')) not valid;
create index ubahan_catatan_ditinjau on ubahan_catatan (kode_kabkota) where tinjauan is not null;

-- The note may decide a place in the next list, which does not wait for it.
alter table ubahan_catatan add column mendesak boolean not null default false;
