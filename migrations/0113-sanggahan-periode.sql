-- For a regency's count of the objections that were closed as discriminatory.
create index if not exists sanggahan_periode on sanggahan (kode_kabkota, periode);
