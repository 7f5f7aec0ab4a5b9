// The phone's bundle imports this file, so it imports nothing.

/**
 * The answers of the Regsosek 2022 household form, each list from code 1 on, by the word that a rule uses. Stored codes
 * and released questions depend on the order.
 */
export const DWELLING_CODES = {
  kepemilikan: {
    sendiri: 'Milik sendiri',
    sewa: 'Kontrak/sewa',
    bebas_sewa: 'Bebas sewa',
    dinas: 'Dinas',
    lainnya: 'Lainnya',
  },
  lantai: {
    marmer: 'Marmer/granit',
    keramik: 'Keramik',
    parket: 'Parket/vinil/karpet',
    ubin: 'Ubin/tegel/teraso',
    kayu: 'Kayu/papan',
    semen: 'Semen/bata merah',
    bambu: 'Bambu',
    tanah: 'Tanah',
    lainnya: 'Lainnya',
  },
  dinding: {
    tembok: 'Tembok',
    plesteran: 'Plesteran anyaman bambu/kawat',
    kayu: 'Kayu/papan/GRC',
    anyaman_bambu: 'Anyaman bambu',
    batang_kayu: 'Batang kayu',
    bambu: 'Bambu',
    lainnya: 'Lainnya',
  },
  atap: {
    beton: 'Beton',
    genteng: 'Genteng',
    seng: 'Seng',
    asbes: 'Asbes',
    kayu: 'Kayu/sirap',
    bambu: 'Bambu',
    jerami: 'Jerami/ijuk/rumbia',
    lainnya: 'Lainnya',
  },
  air: {
    kemasan: 'Air kemasan',
    isi_ulang: 'Air isi ulang',
    leding: 'Leding',
    sumur_bor: 'Sumur bor/pompa',
    sumur_terlindung: 'Sumur terlindung',
    sumur_tak_terlindung: 'Sumur tak terlindung',
    mata_air_terlindung: 'Mata air terlindung',
    mata_air_tak_terlindung: 'Mata air tak terlindung',
    permukaan: 'Air permukaan',
    hujan: 'Air hujan',
    lainnya: 'Lainnya',
  },
  penerangan: {
    pln: 'PLN dengan meteran',
    pln_tanpa_meteran: 'PLN tanpa meteran',
    bukan_pln: 'Listrik bukan PLN',
    bukan_listrik: 'Bukan listrik',
  },
  bahan_bakar: {
    listrik: 'Listrik',
    elpiji_5_kg: 'Elpiji 5,5 kg',
    elpiji_12_kg: 'Elpiji 12 kg',
    elpiji_3_kg: 'Elpiji 3 kg',
    gas_kota: 'Gas kota',
    biogas: 'Biogas',
    minyak_tanah: 'Minyak tanah',
    briket: 'Briket',
    arang: 'Arang',
    kayu: 'Kayu bakar',
    lainnya: 'Lainnya',
    tidak_memasak: 'Tidak memasak',
  },
  jamban: {
    sendiri: 'Sendiri',
    bersama: 'Bersama keluarga tertentu',
    komunal: 'MCK komunal',
    umum: 'MCK umum',
    tidak_digunakan: 'Ada, tidak digunakan',
    tidak_ada: 'Tidak ada',
  },
  kloset: {
    leher_angsa: 'Leher angsa',
    plengsengan_tertutup: 'Plengsengan dengan tutup',
    plengsengan_terbuka: 'Plengsengan tanpa tutup',
    cemplung: 'Cemplung/cubluk',
  },
  pembuangan: {
    tangki_septik: 'Tangki septik',
    ipal: 'IPAL',
    air: 'Kolam/sawah/sungai/laut',
    lubang: 'Lubang tanah',
    tanah_lapang: 'Tanah lapang/kebun',
    lainnya: 'Lainnya',
  },
} as const
export type Coded = keyof typeof DWELLING_CODES

export const ASSETS: Readonly<Record<string, string>> = {
  tabung_gas: 'Tabung gas 5,5 kg atau lebih',
  lemari_es: 'Lemari es',
  ac: 'AC',
  pemanas_air: 'Pemanas air',
  telepon_rumah: 'Telepon rumah',
  televisi: 'Televisi',
  emas_10_gram: 'Emas 10 gram atau lebih',
  komputer: 'Komputer',
  telepon_pintar: 'Telepon pintar',
  sepeda: 'Sepeda',
  sepeda_motor: 'Sepeda motor',
  mobil: 'Mobil',
  perahu: 'Perahu',
  perahu_motor: 'Perahu motor',
  lahan: 'Lahan lain',
  rumah_lain: 'Rumah lain',
  sapi: 'Sapi',
  kerbau: 'Kerbau',
  kuda: 'Kuda',
  babi: 'Babi',
  kambing: 'Kambing/domba',
}

/** Animals that are counted when the family has any. */
export const TERNAK = ['sapi', 'kerbau', 'kuda', 'babi', 'kambing'] as const

/** The dwelling's columns besides the criteria. A visit's questions have the same names. */
export const DWELLING = [
  'kepemilikan',
  'luas_lantai',
  'lantai',
  'dinding',
  'atap',
  'air',
  'penerangan',
  'daya',
  'bahan_bakar',
  'jamban',
  'kloset',
  'pembuangan',
  'keluarga_serumah',
  'aset',
  'luas_sawah',
  ...TERNAK.map((nama) => `jumlah_${nama}` as const),
] as const

type Values = readonly (boolean | number)[]
type Contradiction = readonly [nama: string, nilai: Values, lain: string, nilai_lain: Values]

/**
 * Pairs of answers that can't both be true, in the codes of Regsosek. Where the criterion leaves room, as with a
 * cement floor or a wooden wall, either answer stands.
 */
export const CONTRADICTIONS: readonly Contradiction[] = [
  ['lantai', [1, 2, 3, 4], 'lantai_tanah', [true]],
  ['lantai', [8], 'lantai_tanah', [false]],
  ['dinding', [1], 'dinding_bambu', [true]],
  ['dinding', [2, 4, 6], 'dinding_bambu', [false]],
  ['penerangan', [2, 4], 'listrik_450', [false]],
  ['daya', [900, 1300, 2200, 3500], 'listrik_450', [true]],
  ['daya', [450], 'listrik_450', [false]],
  ['bahan_bakar', [1], 'penerangan', [4]],
  ['jamban', [1], 'tanpa_jamban', [true]],
  ['jamban', [2, 3, 4, 6], 'tanpa_jamban', [false]],
  ['pembuangan', [1, 2], 'jamban', [6]],
]

/** Has what was seen now made this older fact untrue? */
export function isOutdated(nama: string, nilai: unknown, seen: ReadonlyMap<string, unknown>): boolean {
  const isAmong = (values: Values, one: unknown): boolean => values.some((value) => value === one)
  const isContradicted = CONTRADICTIONS.some(
    ([one, own, other, theirs]) =>
      (nama === one && isAmong(own, nilai) && isAmong(theirs, seen.get(other))) ||
      (nama === other && isAmong(theirs, nilai) && isAmong(own, seen.get(one))),
  )
  if (isContradicted) return true
  const aset = seen.get('aset')
  if (nama.startsWith('jumlah_')) return Array.isArray(aset) && !aset.includes(nama.replace('jumlah_', ''))
  if (nama === 'aset' || nama === 'luas_sawah' || !DWELLING.some((one) => one === nama)) return false
  if (seen.get('tanpa_tempat_tinggal') === true) return true
  // only a house with a meter has a size of connection, and only a toilet has a bowl
  if (nama === 'daya') return (seen.get('penerangan') ?? 1) !== 1
  return nama === 'kloset' && seen.get('jamban') === 6
}

/** A stored fact in the words of the form; '' for a code that the form does not have. */
export function tellDwelling(nama: string, nilai: number | readonly string[]): string {
  if (typeof nilai !== 'number') return nilai.map((one) => ASSETS[one] ?? one).join(', ') || 'Tidak ada'
  if (!(nama in DWELLING_CODES)) return String(nilai)
  return Object.values<string>(DWELLING_CODES[nama as Coded])[nilai - 1] ?? ''
}
