-- The operator moves the end of a companion's term, as that of an organisation.
grant update (sampai) on pendamping to setara_pekerja;
