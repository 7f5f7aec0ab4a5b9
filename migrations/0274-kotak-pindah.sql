-- Whom a tick has sealed gets a row in each regency that she moves to. Her proposal stays in the first.
alter table segel_kotak
  add column keluarga_id uuid,  -- the family that the move made; null in the first regency
  add column giliran boolean;  -- a relative may be asked; null while the applicant lives in this regency
grant update (giliran) on segel_kotak to setara_pekerja;
