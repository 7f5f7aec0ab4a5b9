// The phone's bundle imports this file, so it imports nothing.

/** Answers that say why there is none. */
export const NO_ANSWERS: Readonly<Record<string, string>> = {
  'tidak tahu': 'Tidak tahu',
  menolak: 'Tidak mau menjawab',
}

/** Not a code of Regsosek, which asks first whether somebody works. */
export const NOT_WORKING = 0

const SECTORS = [
  'Padi dan palawija',
  'Hortikultura',
  'Perkebunan',
  'Perikanan',
  'Peternakan',
  'Kehutanan, pertanian lain',
  'Tambang, galian',
  'Industri pengolahan',
  'Listrik, gas',
  'Air, limbah, sampah',
  'Konstruksi',
  'Dagang, bengkel',
  'Angkutan, gudang',
  'Penginapan, makan minum',
  'Informasi, komunikasi',
  'Keuangan, asuransi',
  'Real estat',
  'Jasa profesional',
  'Penyewaan, penunjang usaha',
  'Pemerintahan',
  'Pendidikan',
  'Kesehatan, sosial',
  'Seni, hiburan',
  'Jasa lain',
  'Bekerja pada keluarga lain',
  'Badan internasional',
] as const

/** The answers of Regsosek 2022 about a person, each list from code 1 on. Stored answers depend on the order. */
export const DTSEN_PERSON_CODES = {
  status_kawin: ['Belum kawin', 'Kawin', 'Cerai hidup', 'Cerai mati'],
  sekolah: ['Belum pernah sekolah', 'Masih sekolah', 'Tidak sekolah lagi'],
  kedudukan: [
    'Berusaha sendiri',
    'Berusaha, dibantu buruh tidak tetap',
    'Berusaha, dibantu buruh tetap',
    'Buruh, karyawan swasta',
    'PNS, TNI, Polri, BUMN, pejabat',
    'Pekerja bebas pertanian',
    'Pekerja bebas bukan pertanian',
    'Pekerja keluarga, tidak dibayar',
  ],
  bidang_kerja: SECTORS,
  bidang_usaha: SECTORS,
} as const

/** The age from which a person is asked each question. */
export const DTSEN_AGES: Readonly<Record<string, number>> = {
  status_kawin: 10,
  sekolah: 5,
  kedudukan: 5,
  bidang_kerja: 5,
  jumlah_usaha: 5,
  bidang_usaha: 5,
}

/** The questions that can't be about somebody of this age. None where it is not known. */
export function listSkippedByAge(years: number | null): string[] {
  return Object.keys(DTSEN_AGES).filter((nama) => years !== null && years < (DTSEN_AGES[nama] ?? 0))
}

/** The goods that DTSEN counts, in the order of its form. Gold, which it weighs, follows the television. */
export const COUNTED_GOODS = [
  'tabung_gas',
  'lemari_es',
  'ac',
  'pemanas_air',
  'telepon_rumah',
  'televisi',
  'komputer',
  'sepeda_motor',
  'sepeda',
  'mobil',
  'perahu',
  'perahu_motor',
  'telepon_pintar',
] as const

export const FLAT_TELEVISION = 'Televisi datar, 30 inci atau lebih'
