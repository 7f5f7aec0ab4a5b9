// The phone's bundle imports this file, so it imports nothing but plain data.
import {
  COUNTED_GOODS,
  DTSEN_PERSON_CODES,
  FLAT_TELEVISION,
  NO_ANSWERS,
  NOT_WORKING,
} from '../../../core/penduduk/dtsen-codes.ts'
import { ASSETS } from '../../../core/penduduk/hunian/rumah.ts'
import type { Blok, Pilihan, Soal, Syarat } from './instrumen.ts'

const AT_HOME: Syarat = { keberadaan: ['tinggal', null] }
const WORKS: Syarat = { kedudukan: DTSEN_PERSON_CODES.kedudukan.map((_, n) => n + 1) }
const BUSINESSES = [1, 2, 3, 4, 5]

function choose(nama: string, teks: string, options: readonly Pilihan[], jika: Syarat): Soal {
  return { nama, teks, jenis: 'pilihan', pilihan: [...options, ...Object.entries(NO_ANSWERS)], jika }
}

function codesOf(nama: keyof typeof DTSEN_PERSON_CODES): Pilihan[] {
  return DTSEN_PERSON_CODES[nama].map((teks, n) => [n + 1, teks])
}

/** What DTSEN wants of each member beyond the visit's own questions. */
export const DTSEN_MEMBERS: Blok = {
  nama: 'dtsen_anggota',
  judul: 'Untuk DTSEN: tiap anggota',
  untuk: ['kunjungan'],
  jika: { setuju: [true] },
  tiap_anggota: true,
  isDtsen: true,
  soal: [
    choose('status_kawin', 'Status kawin', codesOf('status_kawin'), AT_HOME),
    choose('sekolah', 'Sekolah', codesOf('sekolah'), AT_HOME),
    choose(
      'kedudukan',
      'Kerja seminggu terakhir',
      [[NOT_WORKING, 'Tidak bekerja'], ...codesOf('kedudukan')],
      AT_HOME,
    ),
    choose('bidang_kerja', 'Bila bekerja: bidangnya', codesOf('bidang_kerja'), WORKS),
    choose(
      'jumlah_usaha',
      'Bila bekerja: usaha miliknya',
      [[0, 'Tidak punya'], ...BUSINESSES.map((n): Pilihan => [n, `${n} usaha`])],
      WORKS,
    ),
    choose('bidang_usaha', 'Bila punya usaha: bidang utamanya', codesOf('bidang_usaha'), {
      jumlah_usaha: BUSINESSES,
    }),
  ],
}

/** The same of the house and the goods. */
export const DTSEN_HOME: Blok = {
  nama: 'dtsen_rumah',
  judul: 'Untuk DTSEN: meteran dan barang',
  untuk: ['kunjungan'],
  jika: { setuju: [true] },
  isDtsen: true,
  soal: [
    {
      nama: 'meteran',
      teks: 'Nomor pelanggan atau meteran PLN',
      petunjuk: '11 atau 12 angka.',
      jenis: 'teks',
      batas: [11, 12],
      mayBeUnknown: true,
      jika: { penerangan: [1, null], tanpa_tempat_tinggal: [false, null] },
    },
    ...COUNTED_GOODS.map(
      (nama): Soal => ({
        nama: `unit_${nama}`,
        teks: `${nama === 'televisi' ? FLAT_TELEVISION : ASSETS[nama]}: berapa, bila dicentang di Aset`,
        jenis: 'angka',
        batas: [nama === 'televisi' ? 0 : 1, 99],
        mayBeUnknown: true,
        jika: { aset: [nama] },
      }),
    ),
    {
      nama: 'gram_emas',
      teks: 'Perhiasan emas (gram)',
      petunjuk: 'Bulatkan. Isi 0 bila tidak punya.',
      jenis: 'angka',
      batas: [0, 9999],
      mayBeUnknown: true,
    },
  ],
}
