import type { Declarations } from './declare.ts'

/** Stored files, and the rows that were read from them. */
export const FILES: Declarations = {
  impor: {
    nobody: 'sidik_bi sidik_lama asal terdaftar_sejak susunan penolakan penolakan_kolom penolakan_teks',
  },
  impor_tarik: { mentions: { column: 'sebab', id: 'tarik_id' }, nobody: 'sidik_bi' },
  impor_baris: { stays: 'kode' },
  impor_orang: { stays: 'berkas' },
  impor_ralat: { stays: 'kolom' },
  susunan: { nobody: 'judul_bi isi' },
  padan_berkas: { stays: 'jawaban', nobody: 'berkas' },
  jawaban_kementerian: { nobody: 'berkas galat ringkasan versi' },
  jawaban_butir: { keyed: { records: 'kata_enc' }, stays: 'efek semula menjadi' },
}
