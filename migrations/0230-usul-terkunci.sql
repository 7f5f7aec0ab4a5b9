-- A refusal's reason, and the reasons and other regency in a request about a person, are encrypted. The plain columns
-- hold '[terkunci]' in their place, so the previous version still knows what was refused. A job encrypts stored rows.
alter table usul_tindakan add column sebab_enc bytea, add column rahasia_enc bytea;
grant update (sebab_enc) on usul_tindakan to setara_petugas, setara_nasional;
grant update (sebab_enc, rahasia_enc) on usul_tindakan to setara_pekerja;

-- The other regency of a move that was recorded from its letter. Its plain column holds '0000'.
alter table pindah add column daerah_enc bytea;
grant update (daerah_enc) on pindah to setara_pekerja;

-- Erasure takes a person out of held field work, and leaves the others in it.
create policy hapus_orang on kiriman for update to setara_pekerja using (menghapus());
grant update (isi_enc) on kiriman to setara_pekerja;
-- It takes their name out of somebody else's request for a service, which it used to destroy.
create policy hapus_orang on pelayanan for update to setara_pekerja using (menghapus());
grant update (isi_enc) on pelayanan to setara_pekerja;
