-- A programme's rule asks how old somebody may be whose birth date is rough. A new release fills its derived rows anew.
alter table ringkas_orang add column umur_tertua smallint;
