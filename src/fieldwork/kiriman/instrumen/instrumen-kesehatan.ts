// The phone's bundle imports this file, so it imports nothing but plain data.
import { RANAH } from '../../../core/penduduk/disabilitas.ts'
import type { Blok, Pilihan, Soal, Syarat } from './instrumen.ts'

/** The Washington Group's six short questions, and the three that Regsosek adds: hands, learning, behaviour. */
const DIFFICULTIES: Readonly<Record<(typeof RANAH)[number], string>> = {
  melihat: 'Sulit melihat, walau memakai kacamata',
  mendengar: 'Sulit mendengar, walau memakai alat bantu',
  bicara: 'Sulit memahami atau dipahami saat berbicara',
  berjalan: 'Sulit berjalan atau naik tangga',
  tangan: 'Sulit memakai tangan atau jari',
  merawat_diri: 'Sulit mandi atau berpakaian sendiri',
  belajar: 'Sulit belajar dibanding yang seumur',
  mengingat: 'Sulit mengingat atau memusatkan perhatian',
  perilaku: 'Sulit mengendalikan perilaku atau perasaan',
}
const PREGNANT = 'Sedang hamil'
const CHRONIC = 'Sakit menahun, harus berobat terus'

const CONDITIONS: readonly Pilihan[] = [
  ...RANAH.map((ranah): Pilihan => [ranah, DIFFICULTIES[ranah]]),
  ['hamil', PREGNANT],
  ['sakit_menahun', CHRONIC],
]

const DEGREES: readonly Pilihan[] = [
  ['agak_sulit', 'Agak sulit'],
  ['sulit_sekali', 'Sangat sulit'],
  ['tidak_bisa', 'Sama sekali tidak bisa'],
]

/** Asked once for the whole family. */
export const HEALTH: Blok = {
  nama: 'kesehatan',
  judul: 'Kesulitan dan kesehatan',
  untuk: ['kunjungan'],
  jika: { setuju: [true] },
  soal: [
    {
      nama: 'kesehatan',
      teks: 'Adakah anggota keluarga yang mengalami ini?',
      petunjuk:
        'Bacakan satu per satu, jauh dari tetangga. Bandingkan anak dengan anak seumurnya. Jangan tanyakan nama penyakit.',
      jenis: 'banyak',
      pilihan: CONDITIONS,
      isMostlyNone: true,
    },
  ],
}

const whenNamed = (nama: string): Syarat => ({ kesehatan: [nama], keberadaan: ['tinggal', null] })

/** For each thing that the family named. A member without an answer does not have it. */
export const WHO: Blok = {
  nama: 'siapa',
  judul: 'Siapa yang mengalaminya',
  untuk: ['kunjungan'],
  jika: { kesehatan: CONDITIONS.map(([nama]) => nama) },
  tiap_anggota: true,
  siapa: true,
  soal: [
    ...RANAH.map(
      (ranah): Soal => ({
        nama: `sulit_${ranah}`,
        teks: DIFFICULTIES[ranah],
        jenis: 'pilihan',
        pilihan: DEGREES,
        jika: whenNamed(ranah),
      }),
    ),
    {
      nama: 'hamil_bulan',
      teks: `${PREGNANT}: bulan ke berapa (1-9)`,
      petunjuk: 'Hanya bila ia sendiri yang mengatakan.',
      jenis: 'angka',
      batas: [1, 9],
      jika: { ...whenNamed('hamil'), jenis_kelamin: ['P', null] },
    },
    { nama: 'sakit_menahun', teks: CHRONIC, jenis: 'ya_tidak', jika: whenNamed('sakit_menahun') },
  ],
}

const CHILD = 'Kesulitan lain pada anak'

/** The questions above were made for adults, and miss many difficulties of children. */
export const HEALTH_WITH_CHILD: Blok = {
  ...HEALTH,
  soal: HEALTH.soal.map((soal) => ({ ...soal, pilihan: [...CONDITIONS, ['anak', CHILD]] })),
}

export const WHO_WITH_CHILD: Blok = {
  ...WHO,
  jika: { kesehatan: [...CONDITIONS.map(([nama]) => nama), 'anak'] },
  soal: [
    ...WHO.soal,
    {
      nama: 'kesulitan_anak',
      teks: CHILD,
      petunjuk: 'Tulis dengan kata pengasuhnya, misalnya sulit bermain, berteman, atau menerima perubahan.',
      jenis: 'teks',
      batas: [1, 200],
      jika: whenNamed('anak'),
    },
  ],
}
