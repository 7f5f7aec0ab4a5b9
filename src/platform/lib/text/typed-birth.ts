import { daysInMonth } from '../date.ts'
import { findMonth } from '../formats/table/cell-values.ts'
import { AGE, type Age, ageOf, bornOn, readRoughAge } from './typed-age.ts'

/** A birth date as far as somebody knows it. What is not known is the first day or month. */
export interface Birth {
  /** YYYY-MM-DD. */
  tanggal_lahir: string
  presisi_tanggal: 'hari' | 'bulan' | 'tahun' | 'perkiraan'
  /** What an estimate was computed from. */
  age?: Age
  /** A month's name or a year of two digits was read: show the date to the person who typed it. */
  isRewritten?: true
}

/** Nothing typed, a part missing, no year, no such day, or a day to come. */
export type BirthFault = 'kosong' | 'kurang' | 'tahun' | 'kalender' | 'depan'

/** The three boxes of a date, as typed. */
export interface DateBoxes {
  hari?: string | undefined
  bulan?: string | undefined
  tahun?: string | undefined
}

const EARLIEST_YEAR = 1880

/** Reads the boxes of a birth date; one of them may hold the whole date. `today` is YYYY-MM-DD. */
export function readBirthBoxes(boxes: DateBoxes, today: string): Birth | BirthFault {
  const parts = [boxes.hari, boxes.bulan, boxes.tahun].map((part = '') =>
    part.replace(/^[\s'’/.,-]+/, '').replace(/(?<![\s/.,-])[\s/.,-]+$/, ''),
  )
  const [hari = '', bulan = '', tahun = ''] = parts
  const [only, ...others] = parts.filter((part) => part !== '')
  if (only === undefined) return 'kosong'
  const whole = others.length === 0 ? readBirth(only, today) : null
  if (whole !== null && (typeof whole === 'string' || !whole.age))
    return typeof whole === 'string'
      ? whole
      : { ...whole, ...(!/^\d{4}$/.test(tahun) && { isRewritten: true }) }
  if (tahun === '' || (hari !== '' && bulan === '')) return 'kurang'
  return birthOf(hari, bulan, tahun, today)
}

/** The boxes of a date in plain numbers; empty for what is not known. */
export function boxesOf({ tanggal_lahir, presisi_tanggal }: Birth): Record<keyof DateBoxes, string> {
  const [tahun = '', bulan, hari] = tanggal_lahir.split('-')
  return {
    hari: presisi_tanggal === 'hari' ? String(Number(hari)) : '',
    bulan: presisi_tanggal === 'hari' || presisi_tanggal === 'bulan' ? String(Number(bulan)) : '',
    tahun,
  }
}

/** The one date, year or age in a text. Null when there is none, or when other numbers stand beside it. */
export function readBirth(text: string, today: string): Birth | BirthFault | null {
  const found = findBirth(text.replace(/kira2/gi, ' '), today)
  const rest = found ? `${found.before} ${found.after}` : ''
  if (found && !/\d/.test(rest)) return found.birth
  const rough = readRoughAge(text)
  if (rough) return birthAt(rough, today)
  if (!found) return null
  const other = findBirth(rest, today)
  const isAlone = other !== null && !/\d/.test(other.before + other.after)
  return isAlone && isSameBirth(found.birth, other.birth) ? found.birth : null
}

/** Is the second an age that fits the first, a date? */
export function isSameBirth(date: Birth | BirthFault, age: Birth | BirthFault): boolean {
  if (typeof date === 'string' || typeof age === 'string' || date.age || !age.age) return false
  return Math.abs(Number.parseInt(date.tanggal_lahir, 10) - Number.parseInt(age.tanggal_lahir, 10)) <= 1
}

/** What was read, and the text around it. */
export interface FoundBirth {
  birth: Birth | BirthFault
  before: string
  after: string
}

const GAP = "[\\s/.,'’-]{1,5}"
const YEAR_WORD = '(?:(?:tahun|taun|thn|th)\\.?\\s?)?'
const YEAR = `${YEAR_WORD}(?<tahun>\\d{4}|\\d{2})(?!\\d)`
const MONTH_WORD = '(?:(?:bulan|bln|wulan|sasih|sasi)\\.?\\s)?'
/** From the most exact form to the least. */
const DATES = [
  `(?<tahun>\\d{4})[/.-](?<bulan>\\d{1,2})[/.-](?<hari>\\d{1,2})(?!\\d)`,
  `(?<hari>\\d{1,2})${GAP}${MONTH_WORD}(?<bulan>\\d{1,2})${GAP}${YEAR}`,
  `(?<hari>\\d{1,2})(?:${GAP})?${MONTH_WORD}(?<bulan>\\p{L}{3,9})(?:${GAP})?${YEAR}`,
  `(?<!\\p{L})(?<bulan>\\p{L}{3,9})\\s(?<hari>\\d{1,2}),?\\s(?<tahun>\\d{4})(?!\\d)`,
  `(?<hari>\\d{2})(?<bulan>\\d{2})(?<tahun>\\d{4}|\\d{2})(?!\\d)`,
  `(?<!\\p{L})(?<bulan>\\p{L}{3,9})[\\s/.-]{1,3}${YEAR_WORD}(?<tahun>\\d{4})(?!\\d)`,
  `(?<![/.-])(?<bulan>\\d{1,2})[/-](?<tahun>\\d{4})(?!\\d)`,
  `(?<tahun>(?:18|19|20)\\d{2})(?!\\d)(?<about>\\s?-?an\\b)?`,
].map((pattern) => new RegExp(`(?<!\\d)${pattern}`, 'giu'))
/** `kelahiran 65` is a year, `umur 65` an age. */
const SHORT_YEAR =
  /(?<![\p{L}\d]|\d\s)(?:kelahiran|lahir|lair|lhr|tahun|taun|thn|th)[\s.:'’]{0,3}(?<tahun>\d{2})(?!\d)(?<about>\s?-?an\b)?/giu
const BARE_AGE =
  /(?<!\p{L})(?:umur|usia|umr|yuswa|age)\p{L}{0,3}[\s.:]{0,3}(?:\p{L}{2,9}\s){0,2}(\d{1,3})(?!\d)(?:\s?-?an\b)?/iu

/** The first date in a text, or else its first age; null when it has neither. */
export function findBirth(text: string, today: string): FoundBirth | null {
  const date = findDate(text, DATES, today)
  if (date) return date
  const withUnit = AGE.exec(text)
  const said = withUnit ?? BARE_AGE.exec(text)
  if (!said) return findDate(text, [SHORT_YEAR], today)
  const age = ageOf(withUnit ?? ['', said[1], 'tahun'])
  return around(text, said, age ? birthAt(age, today) : 'kalender')
}

/** The estimate for somebody of this age. */
export function birthAt(age: Age, today: string): Birth {
  return { tanggal_lahir: bornOn(age, today), presisi_tanggal: 'perkiraan', age }
}

function findDate(text: string, patterns: readonly RegExp[], today: string): FoundBirth | null {
  for (const pattern of patterns)
    for (const match of text.matchAll(pattern)) {
      const { hari = '', bulan = '', tahun = '', about } = match.groups ?? {}
      if (/\p{L}/u.test(bulan) && findMonth(bulan) === 0) continue
      const birth = birthOf(hari, bulan, tahun, today)
      const isAbout = about !== undefined && typeof birth !== 'string'
      return around(text, match, isAbout ? { ...birth, presisi_tanggal: 'perkiraan' } : birth)
    }
  return null
}

function around(text: string, match: RegExpExecArray, birth: Birth | BirthFault): FoundBirth {
  return { birth, before: text.slice(0, match.index), after: text.slice(match.index + match[0].length) }
}

/** A year of two digits is the latest such year that has begun. */
function birthOf(hari: string, bulan: string, tahun: string, today: string): Birth | BirthFault {
  if (!/^(\d{2}|\d{4})$/.test(tahun)) return 'tahun'
  const thisYear = Number(today.slice(0, 4))
  const year = tahun.length === 4 ? Number(tahun) : thisYear - ((thisYear - Number(tahun)) % 100)
  const isNamed = !/^\d{0,2}$/.test(bulan)
  const month = isNamed ? findMonth(bulan) : Number(bulan || 1)
  const day = /^\d{0,2}$/.test(hari) ? Number(hari || 1) : 0
  if (year < EARLIEST_YEAR) return hari === '' ? 'tahun' : 'kalender'
  if (day < 1 || day > daysInMonth(year, month)) return 'kalender'
  const tanggal_lahir = `${year}-${String(month).padStart(2, '0')}-${String(day).padStart(2, '0')}`
  if (tanggal_lahir > today) return 'depan'
  return {
    tanggal_lahir,
    presisi_tanggal: hari ? 'hari' : bulan ? 'bulan' : 'tahun',
    ...((isNamed || tahun.length === 2) && { isRewritten: true }),
  }
}
