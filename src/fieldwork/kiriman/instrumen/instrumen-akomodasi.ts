// The phone's bundle imports this file, so it imports nothing but plain data.
import type { Need } from '../../../core/form/need-question.ts'
import type { Blok, Pilihan, Soal, Syarat } from './instrumen.ts'

const NEED_TEXTS: Readonly<Record<Need, string>> = {
  isyarat: 'Bahasa isyarat',
  tulisan: 'Tulisan saja, jangan telepon',
  dibacakan: 'Surat dibacakan',
  huruf_besar: 'Huruf besar',
  mudah: 'Kata mudah dan gambar',
  di_rumah: 'Tidak bisa keluar rumah',
  pendamping: 'Bersama pendamping',
  sendirian: 'Ditemui sendirian',
}
export const NEED_OPTIONS: readonly Pilihan[] = Object.entries(NEED_TEXTS)
const HAS_NEED: Syarat = { akomodasi: Object.keys(NEED_TEXTS) }
const NAME = [1, 200] as const

/** All that a family without needs is asked, and it may be left out. */
export const ANY_NEEDS: readonly Soal[] = [
  {
    nama: 'kebutuhan',
    teks: 'Adakah yang perlu ditemui atau disurati dengan cara khusus?',
    petunjuk: 'Misalnya isyarat, dibacakan, huruf besar, atau pendamping.',
    jenis: 'ya_tidak',
    jika: { setuju: [true] },
    untuk: ['kunjungan'],
  },
  {
    nama: 'lewat_video',
    teks: 'Bertemu lewat video?',
    petunjuk: 'Kerabat boleh menunjukkan rumahnya.',
    jenis: 'ya_tidak',
    jika: { kebutuhan: [true] },
    untuk: ['kunjungan'],
  },
]

/** For the members whom the register knows. Of a member without an answer the record stays. */
export const NEEDS_BLOCK: Blok = {
  nama: 'akomodasi',
  judul: 'Cara menemui',
  untuk: ['kunjungan'],
  jika: { kebutuhan: [true] },
  tiap_anggota: true,
  isForSome: true,
  soal: [
    {
      nama: 'akomodasi',
      teks: 'Apa yang memudahkannya?',
      petunjuk: 'Tanyakan kepadanya sendiri, jauh dari keluarganya. Tanpa diagnosis atau bukti.',
      jenis: 'banyak',
      pilihan: NEED_OPTIONS,
      jika: { keberadaan: ['tinggal'] },
    },
    {
      nama: 'terpenuhi',
      teks: 'Yang terpenuhi pada kunjungan ini',
      jenis: 'banyak',
      pilihan: NEED_OPTIONS,
      wajib: true,
      jika: HAS_NEED,
    },
    {
      nama: 'dijawab_sendiri',
      teks: 'Ia menjawab sendiri?',
      jenis: 'ya_tidak',
      wajib: true,
      jika: { akomodasi: ['*'] },
    },
    {
      nama: 'dibantu_oleh',
      teks: 'Nama yang menerjemahkan atau mendampingi',
      jenis: 'teks',
      batas: NAME,
      jika: HAS_NEED,
    },
    {
      nama: 'nama_pendamping',
      teks: 'Nama pendamping pilihannya',
      petunjuk: 'Isi hanya bila ia menyebutnya saat sendirian. Pendamping menerima suratnya.',
      jenis: 'teks',
      batas: NAME,
      jika: { akomodasi: ['pendamping'] },
    },
    {
      nama: 'desa_boleh_tahu',
      teks: 'Kantor desa boleh tahu cara menemuinya?',
      petunjuk: 'Desa tidak pernah membaca “ditemui sendirian”.',
      jenis: 'ya_tidak',
      jika: { ...HAS_NEED, dijawab_sendiri: [true] },
    },
  ],
}

export const NEEDS_ANSWERS: readonly string[] = NEEDS_BLOCK.soal.map(({ nama }) => nama)
