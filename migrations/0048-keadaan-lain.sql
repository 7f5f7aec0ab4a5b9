-- squawk-ignore-file ban-drop-constraint
-- A status that we don't know is kept in the sender's words. The words are a status and no remark: short, and without a long number.
alter table pembayaran add column kata_pengirim text;
alter table pembayaran drop constraint pembayaran_keadaan_check;
alter table pembayaran add constraint pembayaran_keadaan_check check (keadaan in ('calon_penerima', 'terdaftar', 'proses_burekol',
  'proses_spm', 'sukses_spm', 'omspan', 'gagal_omspan', 'si', 'beda_data', 'exclude', 'exclude_pekerjaan', 'exclude_meninggal',
  'exclude_tidak_layak_daerah', 'tidak_layak_gis', 'overlap_sdm_kesos', 'dibayar', 'tidak_transaksi', 'dikembalikan', 'lain')) not valid;
alter table pembayaran add constraint pembayaran_kata check ((keadaan = 'lain') = (kata_pengirim is not null)
  and char_length(kata_pengirim) between 1 and 100 and kata_pengirim !~ '[0-9]{6}') not valid;
