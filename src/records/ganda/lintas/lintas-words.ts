import type { Kabar, TugasLintas } from './lintas-tasks.ts'
import { FIELD_WORDS } from '../telaah/telaah-words.ts'

/** Texts for the officers' pages about people who may be registered in two regencies. Only in Indonesian. */

export const KABAR_WORDS: Readonly<Record<Kabar, { text: string; hint: string }>> = {
  tinggal_di_sini: {
    text: 'Orang ini tinggal di sini',
    hint: 'Anda atau ketua RT mengenalnya, dan ia masih di sini.',
  },
  sudah_pindah: {
    text: 'Orang ini sudah pindah ke sana',
    hint: 'Catatan di sini tetap ada sampai kepindahannya diurus.',
  },
  orang_lain: { text: 'Ini dua orang yang berbeda', hint: 'Misalnya nama dan hari lahirnya kebetulan sama.' },
  belum_tahu: { text: 'Belum tahu', hint: 'Tugas ini tetap menunggu Anda.' },
}

/** Why the two records are compared: `NIK-nya sama`, or the fields that agree. */
export function sayCause({ asal, kolom_sama }: Pick<TugasLintas, 'asal' | 'kolom_sama'>): string {
  if (asal === 'nik') return 'NIK-nya sama'
  const words = kolom_sama.map((kolom) => FIELD_WORDS[kolom] ?? kolom)
  return `Sama atau hampir sama: ${words.join(', ')}`
}

/** What the officer should do, depending on the pair's status. */
export function sayTugas({ status, asal }: Pick<TugasLintas, 'status' | 'asal'>, sana: string): string {
  if (status === 'sama')
    return `Dua petugas Pusdatin menyatakan ini satu orang. Tanyakan di mana ia tinggal sekarang. Bila di sini, catatan di sini yang dipakai. Bila di ${sana}, urus kepindahannya: usulan di sini diputuskan dengan alasan pindah, dengan surat pindah atau keterangan kedua desa. Catatan di sini tidak berubah sendiri.`
  const nik =
    asal === 'nik'
      ? ' Periksa juga NIK-nya pada KTP atau KK. Bila keliru di sini, perbaiki, dan tugas ini hilang sendiri.'
      : ''
  return `Tanyakan kepada orangnya, keluarganya, atau ketua RT: apakah ia juga tercatat di ${sana}, atau pernah tinggal di sana?${nik} Jangan menyebut apa pun tentang catatan di sana.`
}
