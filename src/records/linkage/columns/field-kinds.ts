import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'

/**
 * The kinds of column content (data/README.md, "Linkage sets"). The kind decides how a column is compared; its name
 * does not matter.
 */
export const JENIS = [
  'nama',
  'tanggal',
  'nomor',
  'kode',
  'alamat',
  'tempat',
  'kategori',
  'teks',
  'nik',
  'no_kk',
  'kode_desa',
] as const
export type Jenis = (typeof JENIS)[number]

/** A column that can be compared. */
export interface Column {
  kolom: string
  jenis: Jenis
}

/** Kinds whose values are compared word by word. */
export function hasWords(jenis: Jenis): boolean {
  return (
    jenis === 'nama' || jenis === 'alamat' || jenis === 'tempat' || jenis === 'teks' || jenis === 'kategori'
  )
}

/** Placeholder texts for unknown values. They count as missing, never as a difference. */
const EMPTY = new Set([
  ...['-', '--', '.', '?', '0', 'x', 'xx', 'xxx', 'xxxx', 'n/a', 'na', 'nn', 'null', 'none', 'nan', 'nihil'],
  ...[
    'kosong',
    'unknown',
    'not known',
    'tidak tahu',
    'tidak diketahui',
    'tdk tahu',
    'tidak ada',
    'belum ada',
  ],
])
const EMPTY_NAMES = new Set(['ibu', 'bapak', 'alm', 'almh', 'almarhum', 'almarhumah', 'mama', 'emak'])
/** An unnamed node of Wikidata: `t2227949953`. */
const BLANK_NODE = /^t\d{7,}$/
const ONE_DIGIT = /^(\d)\1*$/

/**
 * Normalises a cell for comparison; '' when it contains no information. The same text always gives the same result.
 */
export function normalizeValue(jenis: Jenis, raw: string): string {
  const text = raw.trim()
  if (text === '') return ''
  const lower = text.toLowerCase()
  if (EMPTY.has(lower) || BLANK_NODE.test(lower)) return ''
  switch (jenis) {
    case 'nama':
      return EMPTY_NAMES.has(lower) ? '' : readNama(text)
    case 'tanggal':
      return readTanggal(lower)
    case 'nik':
    case 'no_kk':
      return readLong(lower)
    case 'kode_desa':
      return readKodeDesa(lower)
    case 'nomor':
    case 'kode':
      return plain(lower).replace(/[^a-z0-9]+/g, '')
    case 'kategori':
      return plain(lower)
        .replace(/[^a-z0-9|]+/g, ' ')
        .replace(/ ?\| ?/g, '|')
        .trim()
    case 'alamat':
    case 'tempat':
    case 'teks':
      return readText(lower)
  }
}

function readNama(text: string): string {
  const { norm, patronim } = normalizeNama(text)
  return patronim === '' ? norm : `${norm} ${patronim}`
}

/** Returns the digits with the year first. An impossible date is kept and compared like any other digits. */
function readTanggal(lower: string): string {
  const dayFirst = /^(\d{1,2})[-/.](\d{1,2})[-/.](\d{4})$/.exec(lower)
  if (dayFirst) return `${dayFirst[3]}${dayFirst[2]?.padStart(2, '0')}${dayFirst[1]?.padStart(2, '0')}`
  const digits = lower.replace(/t\d\d:.*$/, '').replace(/\D+/g, '')
  return ONE_DIGIT.test(digits) && digits.length > 4 ? '' : digits
}

function readLong(lower: string): string {
  const digits = lower.replace(/\D+/g, '')
  return digits.length < 6 || ONE_DIGIT.test(digits) ? '' : digits
}

/** An abolished code is replaced by its successor where one is known (data/wilayah-riwayat.csv). */
function readKodeDesa(lower: string): string {
  const digits = lower.replace(/\D+/g, '')
  if (digits === '' || ONE_DIGIT.test(digits)) return ''
  const arti = loadWilayah().read(digits)
  return arti.arti === 'riwayat' ? (arti.pengganti?.kode ?? digits) : digits
}

const PLAIN = /^[a-z0-9 ]*$/
const LONG_FORMS: readonly (readonly [RegExp, string])[] = [
  [/\b(?:jln|jl|jalan)\b/g, 'jl'],
  [/\b(?:gg|gang)\b/g, 'gg'],
  [/\b(?:dsn|dusun)\b/g, 'dusun'],
  [/\b(?:kp|kampung)\b/g, 'kp'],
  [/\b0+(?=\d)/g, ''],
]

function readText(lower: string): string {
  let text = plain(lower)
  if (!PLAIN.test(text)) text = text.replace(/[^a-z0-9\u0100-\uffff]+/g, ' ')
  for (const [from, to] of LONG_FORMS) text = text.replace(from, to)
  return text.replace(/ +/g, ' ').trim()
}

const ASCII = /^[\x20-\x7e]*$/

function plain(lower: string): string {
  return ASCII.test(lower) ? lower : lower.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase()
}

/** Maximum number of facets of a value. */
export const FACETS = 4

/**
 * Facets are parts that two values can share without being equal; the rarer a shared part is, the stronger the
 * evidence. tanggal: whole date, year, month and day; kode_desa: village, district, regency, province; kode: whole,
 * first half.
 */
export function facetsOf(jenis: Jenis, value: string): string[] {
  switch (jenis) {
    case 'tanggal':
      return value.length === 8 ? [value, value.slice(0, 4), value.slice(4)] : [value]
    case 'kode_desa':
      return [value, value.slice(0, 6), value.slice(0, 4), value.slice(0, 2)]
    case 'kode':
      return [value, value.slice(0, Math.ceil(value.length / 2))]
    case 'nik':
    case 'no_kk':
    case 'nomor':
    case 'nama':
    case 'alamat':
    case 'tempat':
    case 'teks':
    case 'kategori':
      return [value]
  }
}

/** The words of a normalised value. */
export function wordsIn(jenis: Jenis, value: string): string[] {
  if (!hasWords(jenis)) return []
  return value.split(jenis === 'kategori' && value.includes('|') ? '|' : ' ')
}
