/**
 * Reads dates as village offices write them (KODE.md, "Reading a cell"). Inside the program a full date is one
 * integer, 19870611 for 11 June 1987. It can be sorted, compared and subtracted (to get completed years) without a
 * clock or a time zone. A year without a day is its four digits, 1987.
 */

import { DAY_MS } from './duration.ts'

export const NO_DATE = 0
export const NOT_A_DATE = -1

const TIME =
  '(?:(?:,?\\s+|T)(?:[01]?\\d|2[0-4])[:.][0-5]\\d(?:[:.][0-5]\\d(?:[.,]\\d+)?)?\\s*(?:[AP]\\.?M\\.?)?\\s*(?:Z|UTC|WIB|WITA|WIT|[+-]\\d{2}(?::?\\d{2})?)?)?'
const YEAR_FIRST = new RegExp(`^(\\d{4})[-/.](\\d{1,2})[-/.](\\d{1,2})${TIME}$`, 'i')
const DAY_FIRST = new RegExp(`^(\\d{1,2})[-/.](\\d{1,2})[-/.](\\d{4})${TIME}$`, 'i')
const DIGITS = /^\d{4,5}$/
const SPREADSHEET_ZERO = Date.UTC(1899, 11, 30)

/**
 * Reads one trimmed cell. Accepts year-month-day or day-month-year with `-`, `/` or `.` (never month first; a time
 * after the date is ignored), five digits as a spreadsheet date (days since 1899-12-30), and four digits from 1900 to
 * `thisYear` as a year without a day.
 * @returns yyyymmdd, or yyyy for a year alone, NO_DATE for '', NOT_A_DATE for any other text.
 */
export function readTanggal(cell: string, thisYear: number): number {
  if (cell === '') return NO_DATE
  const yearFirst = YEAR_FIRST.exec(cell)
  if (yearFirst) return fullDate(Number(yearFirst[1]), Number(yearFirst[2]), Number(yearFirst[3]))
  const dayFirst = DAY_FIRST.exec(cell)
  if (dayFirst) return fullDate(Number(dayFirst[3]), Number(dayFirst[2]), Number(dayFirst[1]))
  if (!DIGITS.test(cell)) return NOT_A_DATE
  if (cell.length === 5) return fromSpreadsheetDays(Number(cell))
  const year = Number(cell)
  return year >= 1900 && year <= thisYear ? year : NOT_A_DATE
}

function fullDate(year: number, month: number, day: number): number {
  if (year < 1 || day < 1 || day > daysInMonth(year, month)) return NOT_A_DATE
  return year * 10_000 + month * 100 + day
}

/** Number of days of a month (1-12); 0 for a month that does not exist. */
export function daysInMonth(year: number, month: number): number {
  if (month === 2) return isLeapYear(year) ? 29 : 28
  if (month < 1 || month > 12) return 0
  return month === 4 || month === 6 || month === 9 || month === 11 ? 30 : 31
}

export function isLeapYear(year: number): boolean {
  return year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0)
}

/** A spreadsheet date (day 1 = 1899-12-31) as yyyymmdd. */
export function fromSpreadsheetDays(days: number): number {
  const date = new Date(SPREADSHEET_ZERO + days * DAY_MS)
  return date.getUTCFullYear() * 10_000 + (date.getUTCMonth() + 1) * 100 + date.getUTCDate()
}

/** True for a full date; false for a year alone, an empty cell and invalid text. */
export function isFullTanggal(tanggal: number): boolean {
  return tanggal > 9_999
}

/** True for a year without a day (precision `tahun`). */
export function isYearAlone(tanggal: number): boolean {
  return tanggal > 0 && tanggal <= 9_999
}

/** Completed years between two full dates in yyyymmdd; negative when `at` is before `birth`. */
export function yearsBetween(birth: number, at: number): number {
  return Math.floor((at - birth) / 10_000)
}

/** 'YYYY-MM-DD' as yyyymmdd. Throws RangeError on anything else. */
export function fromIso(iso: string): number {
  const parts = /^(\d{4})-(\d{2})-(\d{2})$/.exec(iso)
  const tanggal = parts ? fullDate(Number(parts[1]), Number(parts[2]), Number(parts[3])) : NOT_A_DATE
  if (tanggal === NOT_A_DATE) throw new RangeError('not a date as YYYY-MM-DD')
  return tanggal
}

/** yyyymmdd as 'YYYY-MM-DD'; a year alone becomes its 1 January. */
export function toIso(tanggal: number): string {
  const full = isYearAlone(tanggal) ? tanggal * 10_000 + 101 : tanggal
  const digits = String(full).padStart(8, '0')
  return `${digits.slice(0, 4)}-${digits.slice(4, 6)}-${digits.slice(6)}`
}

/** 1 January, 31 December and 1 July often mean "not known" (KODE.md: a hint, never an error). */
export function isPlaceholder(tanggal: number): boolean {
  const monthDay = tanggal % 10_000
  return isFullTanggal(tanggal) && (monthDay === 101 || monthDay === 1231 || monthDay === 701)
}

/** Is this a day that exists, as YYYY-MM-DD? */
export function isDate(text: string): boolean {
  const time = /^\d{4}-\d{2}-\d{2}$/.test(text) ? Date.parse(text) : Number.NaN
  return !Number.isNaN(time) && new Date(time).toISOString().startsWith(text)
}

/** Adds `days` days to `date`; both dates are YYYY-MM-DD. */
export function addDays(date: string, days: number): string {
  return new Date(Date.parse(`${date}T00:00:00Z`) + days * DAY_MS).toISOString().slice(0, 10)
}

/** A day that has not begun even in Papua. Only a clock that was ahead stores one, so it yields to any correction. */
export function isDatedAhead(tanggal: string, now: Date): boolean {
  return Date.parse(`${tanggal}T00:00+09:00`) > now.getTime()
}
