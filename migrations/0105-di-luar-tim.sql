-- What roles outside the case team must not read, besides the rows of protected people.

-- A file for BPJS names protected people. An administrator still uploads BPJS's answers, and reads those.
alter policy baca on bpjs_berkas using (dalam_lingkup(kode_kabkota, null)
  and (peran_sesi() in ('sistem', 'verifikator', 'kepala_opd')
    or peran_sesi() = 'admin_kabkota' and petugas_id = petugas_sesi()));

-- A proposal with the NIK of somebody who is protected in another regency gets a mark that only the case team reads.
select pasang_segel('anomali');
