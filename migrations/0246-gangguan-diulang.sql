-- A lasting fault is mailed again.
alter table gangguan add column dikabarkan timestamptz; -- when it was last mailed; null: by an earlier version
