// The phone's bundle imports this file, so it imports nothing but plain data.
import type { Fault, Isian } from './check-answers.ts'
import type { Soal, Syarat } from './instrumen.ts'

const AT_HOME: Syarat = { keberadaan: ['tinggal'] }

/** By the field of `correctIndividu` that each fills. A task skips those whose answer the register has. */
export const FACT_QUESTIONS = {
  tanggal_lahir: {
    nama: 'lahir_anggota',
    teks: 'Tanggal lahirnya',
    petunjuk: 'Tanpa tanggal lahir atau umur, ia bisa luput dari bantuan.',
    jenis: 'tanggal',
    jika: AT_HOME,
  },
  umur: {
    nama: 'umur_anggota',
    teks: 'Bila tanggalnya tidak diketahui: umur kira-kira (tahun)',
    jenis: 'angka',
    batas: [0, 110],
    jika: { ...AT_HOME, lahir_anggota: [null] },
  },
  jenis_kelamin: {
    nama: 'kelamin_anggota',
    teks: 'Jenis kelaminnya',
    jenis: 'pilihan',
    pilihan: [
      ['P', 'Perempuan'],
      ['L', 'Laki-laki'],
    ],
    jika: AT_HOME,
  },
  nama_ibu_kandung: {
    nama: 'ibu_anggota',
    teks: 'Nama ibu kandungnya',
    jenis: 'teks',
    batas: [2, 200],
    jika: AT_HOME,
  },
  alamat: { nama: 'alamat_anggota', teks: 'Alamatnya', jenis: 'teks', batas: [1, 200], jika: AT_HOME },
  telepon: {
    nama: 'telepon_anggota',
    teks: 'Nomor teleponnya sendiri, bila ada',
    jenis: 'teks',
    batas: [9, 20],
    jika: AT_HOME,
  },
} as const satisfies Readonly<Record<string, Soal>>

/** A task skips it unless the sender of her proposal said that he is family, or is a companion. */
export const SENDER_QUESTION: Soal = {
  nama: 'pengirim_boleh_baca',
  teks: 'Usulannya dikirim keluarga atau pendamping. Bolehkah pengirim itu membaca hasil dan bantuannya?',
  petunjuk:
    'Tanyakan kepadanya sendiri, jauh dari pengirimnya. Untuk anak, tanyakan walinya. Bila ia tidak tahu siapa pengirimnya, pilih "Tidak boleh".',
  jenis: 'ya_tidak',
  kata: ['Boleh', 'Tidak boleh, atau tidak dikenalnya'],
  jika: AT_HOME,
}

/** What only some of the known members are asked. */
export const PERSONAL_QUESTIONS: readonly Soal[] = [...Object.values(FACT_QUESTIONS), SENDER_QUESTION]

/**
 * A form that shows the question about the sender needs its answer. The server takes a visit without one, because it
 * does not know what a form showed. `isShown` takes the member's number.
 */
export function findUnansweredSender({ anggota }: Isian, isShown: (n: number) => boolean): Fault[] {
  const { nama } = SENDER_QUESTION
  return anggota.flatMap((one, n) =>
    one['keberadaan'] === 'tinggal' && one[nama] === undefined && isShown(n)
      ? [{ tempat: `anggota.${n}.${nama}`, pesan: 'Belum dijawab.' }]
      : [],
  )
}
