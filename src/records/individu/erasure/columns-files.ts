import { UPLOAD_DAYS } from '../../../platform/keys/file-store.ts'
import { FILES_JOB } from '../files/expire-files.ts'
import type { Declarations } from './declare.ts'

/** Stored files, and the rows that were read from them. */
export const FILES: Declarations = {
  berkas: { custom: { columns: 'isi' }, stays: 'nama' },
  berkas_aturan: {
    expires: {
      columns: 'nama',
      job: FILES_JOB,
      days: UPLOAD_DAYS,
      what: 'unggahan yang tidak jadi dipakai, sejak versi ini',
    },
  },
  berkas_dipakai: { stays: 'nama' },
  bpjs_berkas: { custom: { columns: 'isi_enc' }, stays: 'sidik' },
  impor: {
    custom: { columns: 'nama_berkas rincian_enc' },
    nobody:
      'sidik_bi sidik_lama asal terdaftar_sejak ringkasan susunan penolakan penolakan_kolom penolakan_teks',
  },
  impor_tarik: { mentions: { column: 'sebab', id: 'tarik_id' }, nobody: 'sidik_bi' },
  impor_baris: { stays: 'kode' },
  impor_beda: { keyed: { records: 'isi_enc' }, stays: 'kolom' },
  impor_orang: { stays: 'berkas' },
  impor_ralat: { stays: 'kolom' },
  susunan: { mentions: { column: 'nama', id: 'susunan_id' }, nobody: 'judul_bi isi pintu layout' },
  // a name in `perbedaan` is encrypted with its person's key
  unggahan: { stays: 'perbedaan semula', nobody: 'judul' },
  padan_berkas: { stays: 'jawaban', nobody: 'berkas' },
  jawaban_kementerian: { nobody: 'bacaan berkas galat ringkasan versi' },
  jawaban_butir: { keyed: { records: 'kata_enc' }, stays: 'efek semula menjadi' },
}
