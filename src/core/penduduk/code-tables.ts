import { wordKey } from './cell.ts'

/**
 * Dictionaries of data/usulan/KODE.md. A cell becomes its SIAK number; 0 means empty, UNKNOWN means an unknown
 * word.
 */
export const UNKNOWN = -1

/**
 * Relations after the SIAK numbers 1-11, because the DTKS list does not distinguish between husband and wife, or
 * between parent and parent-in-law.
 */
export const SPOUSE = 12
export const PARENT_OR_IN_LAW = 13

export const KEPALA_KELUARGA = 1
export const HUSBAND = 2
export const WIFE = 3
export const CHILD = 4
export const UNMARRIED = 1

export type RelationCodes = 'siak' | 'dtks'
export type Reader = (cell: string) => number

const NUMBER = /^\d+$/
const MEMO_LIMIT = 10_000

const HUBUNGAN = words({
  'kepala keluarga|kep. keluarga|kepala rumah tangga|kk|kepala': 1,
  suami: 2,
  'istri|isteri': 3,
  anak: 4,
  menantu: 5,
  cucu: 6,
  'orang tua|orangtua': 7,
  mertua: 8,
  'famili lain|family lain|saudara': 9,
  'pembantu|pembantu/sopir': 10,
  lainnya: 11,
  'istri/suami': SPOUSE,
  'orang tua/mertua': PARENT_OR_IN_LAW,
})

/** Converts a number of the DTKS list (position + 1) to SIAK. */
const HUBUNGAN_DTKS = [1, SPOUSE, CHILD, 5, 6, PARENT_OR_IN_LAW, 10, 11]
const HUBUNGAN_SIAK = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]

const MARRIED = words({
  'belum kawin': 1,
  'kawin|kawin belum tercatat': 2,
  'cerai hidup': 3,
  'cerai mati': 4,
})

const PENDIDIKAN = list(
  `tidak/belum sekolah;belum tamat sd|belum tamat sd/sederajat;tamat sd|tamat sd/sederajat;sltp|sltp/sederajat;
slta|slta/sederajat;d1/d2|diploma i/ii;d3/akademi|akademi/diploma iii/s. muda;d4/s1|diploma iv/strata i;
s2|strata ii;s3|strata iii`.replaceAll('\n', ''),
)

const PEKERJAAN = list(
  `belum/tidak bekerja|tidak bekerja|belum bekerja;mengurus rumah tangga|ibu rumah tangga|irt;
pelajar/mahasiswa|pelajar|mahasiswa;pensiunan;pns|asn|pegawai negeri sipil;tni;polri|polisi;perdagangan;
petani/pekebun|petani;peternak;nelayan/perikanan;industri;konstruksi;transportasi;karyawan swasta;bumn;bumd;honorer;
buruh harian lepas|buruh;buruh tani/perkebunan;buruh nelayan;buruh peternakan;pembantu rt;tukang cukur;listrik;batu;
kayu;sol sepatu;las;jahit;gigi;penata rias;penata busana;penata rambut;mekanik;seniman;tabib;paraji;
perancang busana;penterjemah;imam masjid;pendeta;pastor;wartawan;ustadz;juru masak;promotor;dpr-ri;dpd;bpk;presiden;
wapres;mk;kabinet;dubes;gubernur;wagub;bupati;wabup;walikota;wawali;dprd prov;dprd kab;dosen;guru;pilot;pengacara;
notaris;arsitek;akuntan;konsultan;dokter;bidan;perawat;apoteker;psikiater/psikolog;penyiar tv;penyiar radio;pelaut;
peneliti;sopir;pialang;paranormal;pedagang;perangkat desa;kepala desa;biarawati;wiraswasta;lainnya`.replaceAll(
    '\n',
    '',
  ),
)

const JENIS_KELAMIN = words({ 'l|1|laki-laki|laki|lk|pria': 1, 'p|2|perempuan|pr|wanita': 2 })
const YES = new Set(['ya', 'y', '1', 'true', 'hamil'])

/** Reads hubungan_keluarga; a plain number by the SIAK or the DTKS list. */
export function hubunganReader(kamus: RelationCodes): Reader {
  return reader(HUBUNGAN, kamus === 'dtks' ? HUBUNGAN_DTKS : HUBUNGAN_SIAK)
}
export const marriageReader = (): Reader => reader(MARRIED, upTo(4))
export const educationReader = (): Reader => reader(PENDIDIKAN, upTo(10))
export const occupationReader = (): Reader => reader(PEKERJAAN, upTo(89))
/** 1 = L, 2 = P. */
export const jenisKelaminReader = (): Reader => reader(JENIS_KELAMIN, [])
/** 1 = yes, 0 = anything else. */
export const pregnancyReader = (): Reader => memo((cell) => (YES.has(wordKey(cell)) ? 1 : 0))

/** The words for the SIAK codes, starting with code 1. */
export const CODE_WORDS = {
  status_kawin: firstWords(MARRIED),
  pendidikan: firstWords(PENDIDIKAN),
  pekerjaan: firstWords(PEKERJAAN),
} as const

function firstWords(table: ReadonlyMap<string, number>): string[] {
  return [...Map.groupBy(table, ([, n]) => n).values()].map(([first]) => first?.[0] ?? '')
}

/** The usual age range of a job in completed years (KODE.md A19); null when every age is possible. */
export function jobAgeRange(pekerjaan: number): readonly [number, number] | null {
  if (pekerjaan === 1) return null
  if (pekerjaan === 3) return [4, 60]
  if (pekerjaan === 4) return [40, Number.POSITIVE_INFINITY]
  return [isAdultJob(pekerjaan) ? 16 : 10, Number.POSITIVE_INFINITY]
}

function isAdultJob(n: number): boolean {
  return (
    (n >= 5 && n <= 7) || (n >= 16 && n <= 18) || (n >= 48 && n <= 80) || n === 82 || (n >= 85 && n <= 87)
  )
}

/**
 * Jobs that the rules of a programme may exclude. An officer should ask about them; nobody is removed
 * for this reason alone.
 */
export function isJobToCheck(n: number): boolean {
  return (n >= 4 && n <= 7) || n === 16 || n === 17 || (n >= 48 && n <= 63) || n === 85 || n === 86
}

function reader(byWord: ReadonlyMap<string, number>, byNumber: readonly number[]): Reader {
  return memo((cell) => {
    if (cell === '') return 0
    const known = byWord.get(wordKey(cell))
    if (known !== undefined) return known
    return NUMBER.test(cell) ? (byNumber[Number(cell) - 1] ?? UNKNOWN) : UNKNOWN
  })
}

/** Caches the result per cell text, because the cells of these columns have few different values. */
function memo(read: Reader): Reader {
  const seen = new Map<string, number>()
  return (cell) => {
    const known = seen.get(cell)
    if (known !== undefined) return known
    const value = read(cell)
    if (seen.size < MEMO_LIMIT) seen.set(cell, value)
    return value
  }
}

function words(table: Record<string, number>): Map<string, number> {
  return new Map(
    Object.entries(table).flatMap(([spellings, n]) => spellings.split('|').map((word) => [word, n])),
  )
}

function list(text: string): Map<string, number> {
  return words(Object.fromEntries(text.split(';').map((spellings, i) => [spellings, i + 1])))
}

function upTo(last: number): number[] {
  return Array.from({ length: last }, (_, i) => i + 1)
}
