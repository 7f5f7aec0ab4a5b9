import { looseKey, saysNone, wordKey } from './cell.ts'
import { JOBS_ON_CARD } from './jobs-on-card.ts'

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
const LETTER = /\p{L}/u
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
const PREGNANT =
  /^(ya|iya|y|1|true|v|✓|✔|√|(ya,? |sedang |ibu )?hamil( [1-9] ?(bulan|bln)| sejak \d{4}-\d\d-\d\d)?|bumil)$/
/** OpenSID writes 2 for "not pregnant". */
const NOT_PREGNANT = /^(2|t|n|false|(tidak|tdk|belum|tidak sedang) hamil)$/

/** Other spellings, from family cards, SIAK, OpenSID and the forms of DTKS and Regsosek. Signs and spaces don't count. */
const MORE = {
  hubungan: words({
    'kepala kel|kep kel|ka keluarga|krt': 1,
    'anak kandung|anak tiri|anak angkat|anak kandung/tiri': 4,
    mantu: 5,
    'ortu|ayah kandung|ibu kandung': 7,
    'ayah mertua|ibu mertua': 8,
    'famili|family|famili lainnya|keluarga lain|saudara kandung|adik|kakak|keponakan|sepupu|ipar': 9,
    'pembantu rumah tangga': 10,
    'lain-lain': 11,
    'suami/istri|suami/isteri|isteri/suami': SPOUSE,
  }),
  married: words({
    'belum menikah|belum nikah|blm kawin|blm menikah|belum pernah kawin|lajang': 1,
    'kawin tercatat|kawin tidak tercatat|kawin/nikah|menikah|nikah|sudah kawin|sudah menikah|nikah siri': 2,
    'cerai hidup tercatat|cerai hidup belum tercatat|cerai tercatat|cerai belum tercatat': 3,
    'cerai mati tercatat|cerai mati belum tercatat|janda mati|duda mati': 4,
  }),
  pendidikan: words({
    'tidak sekolah|belum sekolah|tidak/blm sekolah|tdk/blm sekolah|belum/tidak sekolah|tidak pernah sekolah|tidak/belum pernah sekolah': 1,
    'tidak tamat sd|tidak tamat sd/sederajat|blm tamat sd|tidak/belum tamat sd': 2,
    'sd|mi|sd/mi|sd/sederajat|sd/sdlb|paket a': 3,
    'smp|mts|smp/mts|smp/sederajat|smp/smplb|tamat smp|tamat sltp|tamat sltp/sederajat|paket b': 4,
    'sma|smk|smu|ma|sma/smk|sma/ma|sma/smk/ma|sma/sederajat|sma/smlb|tamat sma|tamat slta|tamat slta/sederajat|paket c': 5,
    'd1|d2|d-ii|diploma i|diploma ii|diploma 1|diploma 2': 6,
    'd3|d-iii|diploma iii|diploma 3|akademi|sarjana muda|akademi/diploma iii/sarjana muda': 7,
    'd4|d-iv|s1|s1/d4|diploma iv|strata i|strata 1|sarjana': 8,
    'strata 2|magister': 9,
    'strata 3|doktor': 10,
  }),
  pekerjaan: new Map([
    ...list(JOBS_ON_CARD.join(';')),
    ...words({
      'tidak/belum bekerja|tdk bekerja|blm bekerja|blm/tdk bekerja|tidak kerja|pengangguran|tidak ada': 1,
      'mengurus rt|ibu rt|mrt': 2,
      'siswa|mahasiswi': 3,
      'pensiun|pensiunan pns|purnawirawan': 4,
      'aparatur sipil negara|aparatur sipil negara (asn)|pegawai negeri': 5,
      'tentara nasional indonesia|tentara': 6,
      'kepolisian ri|kepolisian republik indonesia': 7,
      'tani|pekebun|petani/perkebunan': 9,
      nelayan: 11,
      'pegawai swasta': 15,
      'pegawai honorer|tenaga honorer': 18,
      'buruh harian|buruh lepas|bhl': 19,
      'buruh tani|buruh perkebunan': 20,
      'prt|asisten rumah tangga': 23,
      'tukang las|pandai besi': 29,
      penjahit: 30,
      montir: 35,
      penerjemah: 40,
      'imam mesjid': 41,
      pastur: 43,
      'ustad|ustaz|mubaligh|ustaz/mubalig|ustad/mubaligh': 45,
      'anggota dpr': 48,
      'anggota kabinet|anggota kabinet/kementrian': 54,
      'anggota dprd prop|anggota dprd prov|anggota dprd propinsi': 62,
      'anggota dprd kab|anggota dprd kab/kota|anggota dprd kabupaten': 63,
      supir: 81,
      dagang: 84,
      wirausaha: 88,
      'pekerjaan lainnya|lain-lain': 89,
    }),
  ]),
  jenis_kelamin: words({ 'lelaki|laki2|laki-laki (l)': 1, 'perempuan (p)': 2 }),
} as const

/** Reads hubungan_keluarga; a plain number by the SIAK or the DTKS list. */
export function hubunganReader(kamus: RelationCodes): Reader {
  return reader(HUBUNGAN, kamus === 'dtks' ? HUBUNGAN_DTKS : HUBUNGAN_SIAK, MORE.hubungan)
}
export const marriageReader = (): Reader => reader(MARRIED, upTo(4), MORE.married)
export const educationReader = (): Reader => reader(PENDIDIKAN, upTo(10), MORE.pendidikan)
export const occupationReader = (): Reader => reader(PEKERJAAN, upTo(89), MORE.pekerjaan)
/** 1 = L, 2 = P. */
export const jenisKelaminReader = (): Reader => reader(JENIS_KELAMIN, [], MORE.jenis_kelamin)
/** 1 = yes, 0 = no or empty. */
export const pregnancyReader = (): Reader =>
  memo((cell) => {
    const key = wordKey(cell)
    if (PREGNANT.test(key)) return 1
    return cell === '' || saysNone(cell) || NOT_PREGNANT.test(key) ? 0 : UNKNOWN
  })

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

/** Each table by its loose spellings, made once: guessing makes a reader for every column of a file. */
const LOOSE = new Map<ReadonlyMap<string, number>, ReadonlyMap<string, number>>()

function reader(
  byWord: ReadonlyMap<string, number>,
  byNumber: readonly number[],
  more: ReadonlyMap<string, number>,
): Reader {
  return memo((cell) => {
    if (cell === '') return 0
    const known = byWord.get(wordKey(cell))
    if (known !== undefined) return known
    if (NUMBER.test(cell)) return byNumber[Number(cell) - 1] ?? UNKNOWN
    if (!LETTER.test(cell)) return UNKNOWN
    const loose = LOOSE.get(byWord) ?? new Map([...byWord, ...more].map(([word, n]) => [looseKey(word), n]))
    LOOSE.set(byWord, loose)
    return loose.get(looseKey(cell)) ?? UNKNOWN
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
