-- On the rows that count the villages with a programme's list of recipients: the month of the newest list.
alter table jumlah_daftar add column periode text;
-- The ministry's officers learn, as every reader of lists does, which full lists a regency has recorded. The policy still
-- shows them no answer.
grant select on jawaban_kementerian to setara_nasional;
