import { DWELLING_FACTS } from './dwelling-facts.ts'

/**
 * Every fact that a programme's rule may read. What is not here can't be read, because the compiler does not know it:
 * religion, belief, ethnicity, orientation, gender identity, sex, every diagnosis, protection, name, NIK, birthplace,
 * mother, address, phone, village.
 */
export type Subject = 'individu' | 'keluarga' | 'hunian'

/** What an officer must find out while a fact is missing. A missing fact never refuses anybody. */
export const WAITING = {
  menunggu_tanggal_lahir: {
    kurang: 'tanggal lahir',
    langkah: 'Tanyakan tanggal lahirnya, walau hanya perkiraan.',
  },
  menunggu_nik: {
    kurang: 'NIK yang dapat dipakai untuk membayar',
    langkah: 'Bantu mengurus NIK lewat desa.',
  },
  menunggu_disabilitas: { kurang: 'disabilitas', langkah: 'Tanyakan apa yang sulit dilakukan, lalu catat.' },
  menunggu_sekolah: { kurang: 'sekolah', langkah: 'Tanyakan masih sekolah atau tidak, dan kelas berapa.' },
  menunggu_pekerjaan: { kurang: 'pekerjaan', langkah: 'Tanyakan pekerjaannya.' },
  menunggu_hubungan: {
    kurang: 'hubungan dengan kepala keluarga',
    langkah: 'Tanyakan siapa kepala keluarganya.',
  },
  menunggu_desil: {
    kurang: 'peringkat kesejahteraan keluarga',
    langkah: 'Datangnya dari kementerian. Keluarga tidak perlu berbuat apa-apa.',
  },
  menunggu_hunian: { kurang: 'keadaan rumah', langkah: 'Kunjungi keluarganya, lalu catat rumahnya.' },
} as const
export type Waiting = keyof typeof WAITING

interface Known {
  /** The worklist that opens while the fact is missing. Without one it is never missing. */
  menunggu?: Waiting
  /** The person can make it true, and the text of this reason (alasan.ts) says how. Never for how they live. */
  nasihat?: string
  /** It may only rank people: what was not asked counts as no. */
  isForOrder?: true
}
/** `ya` and `tidak` are phrases that also fit after "ada anggota keluarga yang". */
export interface YesNo extends Known {
  type: 'bool'
  ya: string
  tidak: string
  /** It is yes or not known, so it refuses nobody. */
  isNeverNo?: true
}
export interface Whole extends Known {
  type: 'int'
  /** A phrase with {n}. */
  ya: string
  /** The smallest value that it can have. */
  least: number
  /** Who comes first when it ranks people: by the lowest number, by the highest. */
  first: readonly [string, string]
  /** The column with its highest possible value, when it is known only roughly. */
  upTo?: string
}
export interface Named extends Known {
  type: 'text'
  /** Every value, as a phrase. */
  words: Readonly<Record<string, string>>
}
/** Codes of programmes, or with `words` some of these things. */
export interface Listed extends Known {
  type: 'list'
  ya: string
  tidak: string
  words?: Readonly<Record<string, string>>
}
export type Fact = YesNo | Whole | Named | Listed
export type FactType = Fact['type']

const ANSWER = { type: 'bool', menunggu: 'menunggu_hunian' } as const
const PROPOSE = 'program.belum_terdaftar'
const GET_NIK = 'program.menunggu_nik'

export const FACTS: Readonly<Record<Subject, Readonly<Record<string, Fact>>>> = {
  // the person who is asked about; in a programme for families each living member in turn
  individu: {
    umur: {
      type: 'int',
      ya: 'berumur {n} tahun',
      least: 0,
      first: ['yang termuda', 'yang tertua'],
      upTo: 'umur_tertua',
      menunggu: 'menunggu_tanggal_lahir',
    },
    hidup: { type: 'bool', ya: 'masih hidup', tidak: 'tercatat sudah meninggal' },
    terdaftar: {
      type: 'bool',
      ya: 'ada di daftar (DTSEN)',
      tidak: 'belum ada di daftar (DTSEN)',
      nasihat: PROPOSE,
    },
    pernah_terdaftar: {
      type: 'bool',
      ya: 'sudah ada di daftar (DTSEN)',
      tidak: 'tidak ada di daftar (DTSEN)',
    },
    usulan_lolos: {
      type: 'bool',
      ya: 'usulannya sudah lolos',
      tidak: 'belum punya usulan yang lolos',
      nasihat: PROPOSE,
    },
    ingin_keluar: {
      type: 'bool',
      ya: 'sendiri meminta keluar dari daftar',
      tidak: 'tidak meminta keluar dari daftar',
    },
    // who has no NIK waits and is not refused
    nik_sah: {
      type: 'bool',
      ya: 'NIK-nya dapat dipakai untuk membayar',
      tidak: 'NIK-nya belum dapat dipakai',
      menunggu: 'menunggu_nik',
      nasihat: GET_NIK,
      isNeverNo: true,
    },
    // only she can say it, so what was not said counts as no
    hamil: { type: 'bool', ya: 'hamil atau nifas', tidak: 'tidak menyatakan hamil' },
    disabilitas: {
      type: 'bool',
      ya: 'punya disabilitas',
      tidak: 'tidak punya disabilitas',
      menunggu: 'menunggu_disabilitas',
    },
    disabilitas_berat: {
      type: 'bool',
      ya: 'punya disabilitas berat',
      tidak: 'tidak punya disabilitas berat',
      menunggu: 'menunggu_disabilitas',
    },
    // never which illness; as with a pregnancy, what was not said counts as no
    sakit_menahun: { type: 'bool', ya: 'sakit menahun', tidak: 'tidak tercatat sakit menahun' },
    jenjang_sekolah: {
      type: 'text',
      menunggu: 'menunggu_sekolah',
      words: {
        sd: 'bersekolah di SD',
        smp: 'bersekolah di SMP',
        sma: 'bersekolah di SMA atau SMK',
        lain: 'belajar di perguruan tinggi',
        tidak: 'tidak bersekolah',
      },
    },
    kelas_ujung: {
      type: 'bool',
      ya: 'di kelas pertama atau terakhir sekolahnya',
      tidak: 'bukan di kelas pertama atau terakhir',
      menunggu: 'menunggu_sekolah',
    },
    pekerjaan: {
      type: 'int',
      ya: 'pekerjaannya {n}',
      least: 1,
      first: ['kode pekerjaan terendah', 'kode pekerjaan tertinggi'],
      menunggu: 'menunggu_pekerjaan',
    },
    kepala_keluarga: {
      type: 'bool',
      ya: 'menjadi kepala keluarga',
      tidak: 'bukan kepala keluarga',
      menunggu: 'menunggu_hubungan',
    },
    program: { type: 'list', ya: 'menerima {n}', tidak: 'tidak menerima {n}' },
    menolak: { type: 'list', ya: 'menolak atau sudah dikeluarkan dari {n}', tidak: 'tidak menolak {n}' },
  },
  // a person without a known family is a family of one
  keluarga: {
    terdaftar: {
      type: 'bool',
      ya: 'ada anggota di daftar (DTSEN)',
      tidak: 'tidak ada anggota di daftar (DTSEN)',
      nasihat: PROPOSE,
    },
    jumlah_anggota: {
      type: 'int',
      ya: 'anggota keluarga {n} orang',
      least: 1,
      first: ['anggota tersedikit', 'anggota terbanyak'],
    },
    nik_sah: {
      type: 'bool',
      ya: 'ada anggota terdaftar yang NIK-nya dapat dipakai untuk membayar',
      tidak: 'belum ada anggota terdaftar yang NIK-nya dapat dipakai untuk membayar',
      menunggu: 'menunggu_nik',
      nasihat: GET_NIK,
      isNeverNo: true,
    },
    desil: {
      type: 'int',
      ya: 'peringkat kesejahteraan keluarga {n}',
      first: ['peringkat kesejahteraan terendah', 'peringkat kesejahteraan tertinggi'],
      least: 1,
      upTo: 'desil_sampai',
      menunggu: 'menunggu_desil',
    },
    bulan_menunggu: {
      type: 'int',
      ya: 'sudah {n} bulan di daftar',
      least: 0,
      first: ['yang terbaru di daftar', 'yang terlama di daftar'],
    },
    program: { type: 'list', ya: 'keluarga menerima {n}', tidak: 'keluarga tidak menerima {n}' },
    menolak: {
      type: 'list',
      ya: 'keluarga menolak atau sudah dikeluarkan dari {n}',
      tidak: 'keluarga tidak menolak {n}',
    },
  },
  // as it was last seen: the gate and the eight questions of Kepmensos 262/HUK/2022, the house and its goods
  hunian: {
    tanpa_tempat_tinggal: {
      ...ANSWER,
      ya: 'tidak punya tempat tinggal',
      tidak: 'punya tempat tinggal',
    },
    kepala_tidak_bekerja: {
      ...ANSWER,
      ya: 'kepala keluarga tidak bekerja',
      tidak: 'kepala keluarga bekerja',
    },
    khawatir_makan: {
      ...ANSWER,
      ya: 'pernah khawatir tidak makan dalam setahun',
      tidak: 'tidak khawatir soal makan',
    },
    pangan_lebih_separuh: {
      ...ANSWER,
      ya: 'lebih dari separuh belanja untuk makan',
      tidak: 'belanja makan kurang dari separuh',
    },
    tanpa_belanja_pakaian: {
      ...ANSWER,
      ya: 'setahun tidak membeli pakaian',
      tidak: 'membeli pakaian dalam setahun',
    },
    lantai_tanah: { ...ANSWER, ya: 'lantai rumah tanah atau plester', tidak: 'lantai rumah bukan tanah' },
    dinding_bambu: {
      ...ANSWER,
      ya: 'dinding rumah bambu, papan, atau terpal',
      tidak: 'dinding rumah tembok',
    },
    tanpa_jamban: { ...ANSWER, ya: 'tidak punya jamban sendiri', tidak: 'punya jamban sendiri' },
    listrik_450: { ...ANSWER, ya: 'listrik 450 VA atau tanpa listrik', tidak: 'listrik di atas 450 VA' },
    kriteria_262: {
      type: 'int',
      ya: 'memenuhi {n} kriteria fakir miskin',
      least: 0,
      first: ['kriteria fakir miskin tersedikit', 'kriteria fakir miskin terbanyak'],
      menunggu: 'menunggu_hunian',
      isForOrder: true,
    },
    ...DWELLING_FACTS,
  },
}
