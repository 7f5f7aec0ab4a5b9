-- The day of the registry's answer: that of its letter, if it came as a file. Null: stored by a reader that took an
-- unreadable answer for a match. Such a result keeps its effect, and the person is asked about again.
alter table padan_individu add column tanggal_jawaban date;
grant update (tanggal_jawaban) on padan_individu to setara_pekerja;
