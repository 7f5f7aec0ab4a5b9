/** Dates and numbers as offices, banks and spreadsheets write them into cells. */
import { isFullTanggal, readTanggal, toIso } from '../../date.ts'
import { isSixteenDigits, isWellFormed, readDigits, unlessStandIn } from '../../fields/nik.ts'
import type { FileRecord } from '../csv/csv-file.ts'

/** Each month: its names, of which three letters or more stand for it, and other short forms. */
const MONTHS: readonly (readonly string[])[] = [
  ['januari', 'january'],
  ['februari', 'pebruari', 'febuari', 'pebuari', 'february'],
  ['maret', 'march', 'mrt'],
  ['april'],
  ['mei', 'may'],
  ['juni', 'june'],
  ['juli', 'july'],
  ['agustus', 'augustus', 'agst', 'agts'],
  ['september'],
  ['oktober', 'october'],
  ['november', 'nopember'],
  ['desember', 'december'],
]

const MONTH_FIRST = /^\s*(\d{1,2})([-/.])(\d{1,2})\2(\d{4})/
const MONTH_NAME = /^\s*(\d{1,2})[\s\-/.]*([a-z]{3,9})[\s\-/.,]*(\d{4})/i
const NAME_FIRST = /^\s*([a-z]{3,9})\.? (\d{1,2}),? (\d{4})/i
const WEEKDAY =
  /^(senin|selasa|rabu|kamis|jum'?at|sabtu|minggu|ahad|(mon|tues|wednes|thurs|fri|satur|sun)day),?\s+/i
const SHORT_YEAR = /^(\d{1,2}([-/. ])(?:\d{1,2}|[a-z]{3,9})\2)(\d{2})(?=$|\s)/i
const TWO_ORDERS = /^\s*(\d{1,2})([-/. ])(\d{1,2})\2(?:\d{4}|\d{2})(?!\d)/
/** No date or number is longer, and long texts make patterns slow. */
const VALUE_CHARS_MAX = 60

/** 1 to 12 for the name of a month or its short form, in Indonesian or English; else 0. */
export function findMonth(word: string): number {
  const typed = word.toLowerCase()
  return typed.length < 3 ? 0 : MONTHS.findIndex((names) => names.some((name) => name.startsWith(typed))) + 1
}

/** 07/31/1980 becomes 31/07/1980; any other text stays. */
export function readMonthFirst(text: string): string {
  return text.replace(MONTH_FIRST, '$3$2$1$2$4')
}

/** 7 Juni 1995, 07-JUN-1995 and June 7, 1995 become 7-6-1995; any other text stays. */
export function readMonthName(text: string): string {
  const join = (whole: string, day: string, name: string, year: string) => {
    const month = findMonth(name.slice(0, 3))
    return month === 0 ? whole : `${day}-${month}-${year}`
  }
  return text
    .replace(MONTH_NAME, join)
    .replace(NAME_FIRST, (whole, name: string, day: string, year: string) => join(whole, day, name, year))
}

export type DateOrder = 'hari' | 'bulan'

/** Which comes first in the dates of one file. A number above 12 shows it; null when no cell has one, 'campur' when they disagree. */
export function judgeDateOrder(cells: Iterable<string>): DateOrder | 'campur' | null {
  const shown = new Set<DateOrder>()
  for (const cell of cells) {
    const [, first, , second] = (TWO_ORDERS.exec(cell) ?? []).map(Number)
    if (first === undefined || second === undefined) continue
    if (first > 12 && first <= 31 && second <= 12) shown.add('hari')
    if (second > 12 && second <= 31 && first <= 12) shown.add('bulan')
  }
  return shown.size > 1 ? 'campur' : ([...shown][0] ?? null)
}

/** A day as YYYY-MM-DD, or null. A year of two digits is one of this century, so this is not for births. */
export function readDateCell(cell: string, order: DateOrder): string | null {
  if (cell.length > VALUE_CHARS_MAX) return null
  const text = cell
    .trim()
    .replace(WEEKDAY, '')
    .replace(/(?:(?<!\s)\s+)?([-/])\s*/g, '$1')
    .replace(SHORT_YEAR, (_, start: string, _mark, year: string) => `${start}20${year}`)
    .replace(/^(\d{1,2}) (\d{1,2}) (\d{4})/, '$1-$2-$3')
    .replace(/^(20\d\d)(\d\d)(\d\d)$/, '$1-$2-$3')
    .replace(/^(\d{5})[.,]\d+$/, '$1')
  return readFullDate(text, order)
}

/** A day whose year is written in full, as YYYY-MM-DD, or null. */
export function readFullDate(text: string, order: DateOrder): string | null {
  const tanggal = readTanggal(readMonthName(order === 'bulan' ? readMonthFirst(text) : text), 0)
  return isFullTanggal(tanggal) ? toIso(tanggal) : null
}

/** A month as YYYY-MM, or null: 2026-10, 10/2026, 202610, Oktober 2026, Okt-26, and the first day that a spreadsheet makes of them. */
export function readMonthCell(cell: string): string | null {
  const text = cell.slice(0, VALUE_CHARS_MAX).trim()
  const yearFirst = /^(\d{4})(?:[-/. ](\d{1,2})(?:-01(?:[ T]00:00.*)?)?|(\d\d))$/.exec(text)
  const yearLast = /^(?:(\d{1,2})[-/. ](\d{4})|([a-z]+)[-/. ]*(\d{4}|\d\d))$/i.exec(text)
  const year = yearFirst?.[1] ?? yearLast?.[2] ?? yearLast?.[4]?.padStart(4, '20')
  const month = Number(yearFirst?.[2] ?? yearFirst?.[3] ?? yearLast?.[1] ?? findMonth(yearLast?.[3] ?? ''))
  return year && month >= 1 && month <= 12 ? `${year}-${String(month).padStart(2, '0')}` : null
}

const RUPIAH = /^(rp|idr)\.?\s*|(?:(?<!\s)\s+)?(rp|idr|rupiah)$|[.,]\s?-{1,2}$/gi
const GROUPED = /^([1-9]\d{0,2}([., '])\d{3}(?:\2\d{3})*)(?:(?!\2)[.,](\d+))?$/
const UNGROUPED = /^(\d+)(?:[.,](\d+))?$/

/**
 * A number that is not negative, or null: 600.000,00 and 600,000.00, Rp600.000,- and 8450.0. It is for rupiah and for counts, which
 * have no thousandths, so the text 8.450 or 8,450 is 8450. A cell of the type number has a decimal point only.
 */
export function readNumberCell(cell: string, isNumberCell = false): number | null {
  if (cell.length > VALUE_CHARS_MAX) return null
  const text = cell.trim().replace(/\s+/g, ' ').replace(RUPIAH, '')
  const grouped = isNumberCell ? null : GROUPED.exec(text)
  if (grouped) return Number(`${grouped[1]?.replace(/\D/g, '')}.${grouped[3] ?? 0}`)
  const plain = UNGROUPED.exec(text)
  // 1200.000 may be a million with a dot missing
  if (!plain || (!isNumberCell && plain[2]?.length === 3)) return null
  return Number(`${plain[1]}.${plain[2] ?? 0}`)
}

/** A NIK or another code without what keeps it a text ('320…, ="320…"), and without the separators and the .0 of a number. */
export function readCodeCell(cell: string): string {
  if (/^\d*$/.test(cell)) return cell
  const text = cell
    .normalize('NFKC')
    .trim()
    .replace(/^['‘’`]\s*|^="|"$/g, '')
  return withoutSigns(readDigits(text.replace(/^(\d{6,})[.,]0{1,2}$/, '$1').replace(/,(?=\d{3}(,|$))/g, '')))
}

/** The same for a NIK or a card's number, where a stand-in means none. */
export function readIdentityCell(cell: string): string {
  return unlessStandIn(readCodeCell(cell))
}

/** Unicode counts some apostrophes among the letters. */
const SIGNED = /^(?:[^\p{L}\p{N}]|\p{Lm})*(\d[\d\s.,\-\u2010]*\d)(?:[^\p{L}\p{N}]|\p{Lm})*$/u

/** The 16 digits of a cell that has nothing else but signs around them; any other cell as it is. */
export function withoutSigns(cell: string): string {
  if (cell.length <= 16 || cell.length > VALUE_CHARS_MAX) return cell
  const inner = SIGNED.exec(cell.normalize('NFKC'))?.[1] ?? ''
  const digits = readDigits(inner.replace(/,(?=\d{3})/g, ''))
  return isSixteenDigits(digits) ? digits : cell
}

/** Not the decimals of a coordinate, nor a part of a hash. */
const LONG_NUMBER =
  /(?<!\d|\d[a-f]{1,9}|(?<!\d)\d{1,3}[.,])\d{16}(?![a-f]{0,9}\d)|(?<!\d[ .-]?)(?:\d{4}(?:[ .-]\d{4}){3}|\d{6}[ .-]\d{6}[ .-]\d{4})(?![ .-]?\d)/g
const DECIMAL = /^\W*\d{1,5}[.,]\d+\W*$/

/** The numbers of 16 digits anywhere in a cell. One that begins with 0, or repeats one digit, only fills it. */
export function listLongNumbers(cell: string): string[] {
  if (cell.length < 16 || !/\d{3}/.test(cell) || DECIMAL.test(cell)) return []
  const whole = withoutSigns(cell)
  const all = isSixteenDigits(whole) ? [whole] : (cell.match(LONG_NUMBER) ?? []).map(readDigits)
  return all.filter((number) => isWellFormed(number) && !number.startsWith('0'))
}

const SCIENTIFIC = /^\s*(?:['‘’]\s*)?\d(?:[.,]\d*)?E\+?\d{1,3}\s*$/i

/** Has a spreadsheet damaged this NIK or card number? It keeps 15 digits of a number and writes zeros for the others. */
export function hasLostDigits(
  { cells, numbers }: Pick<FileRecord, 'cells' | 'numbers'>,
  column: number,
): boolean {
  const text = cells[column] ?? ''
  if (SCIENTIFIC.test(text)) return true
  if (!numbers?.includes(column) || !/^\d{16,}$/.test(text)) return false
  // a program that writes all digits of a JavaScript number rounds those above 2^53 to even ones
  return text.endsWith('0') || (!Number.isSafeInteger(Number(text)) && /[2468]$/.test(text))
}

/** More than the days of a century. */
const MOST_REMEMBERED = 50_000

/** Most columns have few different cells, so each is read once. */
export function oncePerCell<T>(read: (cell: string) => T): (cell?: string) => T {
  const seen = new Map<string, T>()
  return (cell = '') => {
    const known = seen.get(cell)
    if (known !== undefined) return known
    const value = read(cell)
    if (seen.size < MOST_REMEMBERED) seen.set(cell, value)
    return value
  }
}
