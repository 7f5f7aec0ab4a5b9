import {
  readDateCell,
  readMonthFirst,
  readMonthName,
} from '../../../../platform/lib/formats/table/cell-values.ts'
import { isFullTanggal, readTanggal } from '../../../../platform/lib/date.ts'
import { isSixteenDigits, nikBirth, readDigits } from '../../../../platform/lib/fields/nik.ts'
import { readOptionalCell } from '../../../../core/penduduk/cells/cell.ts'

const DIGIT = /\d/
const BEFORE_DATE = /(?:\b(?:tgl|tanggal)\b|(?<![\s,;:./(-]))[\s,;:./(-]*$/i
const DATE_THEN_PLACE = /^(.{4,30}?\d{4})[\s,;/-]+(?:di )?(\p{L}\D*)$/u
const LONGEST = 200

/** "Bandung, 19-08-1978" as place and date, in either order. A part that is missing is ''. */
export function splitBirth(cell: string): { tempat: string; tanggal: string } {
  const at = cell.search(DIGIT)
  if (at < 0 || cell.length > LONGEST) return { tempat: cell, tanggal: '' }
  if (at > 0)
    return {
      tempat: cell.slice(0, at).replace(BEFORE_DATE, '').trim(),
      tanggal: cell.slice(at).replace(/\)$/, ''),
    }
  const [, tanggal = cell, tempat = ''] = DATE_THEN_PLACE.exec(cell) ?? []
  return { tempat, tanggal }
}

/** The date of a cell that may name a place too. */
export function withoutPlace(cell: string): string {
  return readDateCell(cell, 'hari') === null ? splitBirth(cell).tanggal : cell
}

/** Day, month and year from their own cells. Without day and month, the year stands alone. */
export function joinBirth(parts: readonly string[]): string {
  const [day = '', month = '', year = ''] = parts.map((part) => part.replace(/\.0?$/, ''))
  return /^0*$/.test(day + month) ? year : `${day}-${month}-${year}`
}

/** What helps to read a date of birth that is written short. */
interface BirthClues {
  thisYear: number
  isMonthFirst?: boolean
  nik?: string | undefined
  /** A head of family, a spouse or somebody married. */
  isGrown?: () => boolean
}

const SHORT_YEAR = /^(\d{1,2}([-/. ])(?:\d{1,2}|[a-z]{3,9})\2)'?(\d{2})$/i
const SPACED = /^(\d{1,2}) (\d{1,2}) (\d{4})$/
const ONLY_DIGITS = /^\d{5,8}$/
const YOUNGEST_GROWN = 10

/** 24-Mar-65, 24/03/65 and 24031965 with separators and the whole year, in the same order; any other text stays. */
export function spellOutBirth(cell: string, clues: BirthClues): string {
  if (ONLY_DIGITS.test(cell)) return separateDigits(cell, clues)
  return cell
    .replace(
      SHORT_YEAR,
      (_, start: string, _mark, year: string) => `${start}${wholeYear(Number(year), clues)}`,
    )
    .replace(SPACED, '$1-$2-$3')
}

const TWO_ORDERS = /^\s*(\d{1,2})[-/.](\d{1,2})[-/.]\d\d(\d\d)/

/** A date with its day first. The column has one order, unless the row's NIK carries the date in the other. */
export function orderBirth(text: string, isMonthFirst: boolean, nikCell = ''): string {
  // most rows: the NIK has the same month
  if (
    !isMonthFirst &&
    nikCell.length === 16 &&
    text[3] === nikCell[8] &&
    text[4] === nikCell[9] &&
    text[2] === text[5]
  )
    return text
  const parts = TWO_ORDERS.exec(text)
  if (!parts) return text
  const [first, second] = [Number(parts[1]), Number(parts[2])]
  const birth = readNikBirth(readOptionalCell(nikCell))
  if (birth?.tahun_dua_angka === Number(parts[3])) {
    if (birth.hari === first && birth.bulan === second) return text
    if (birth.hari === second && birth.bulan === first) return readMonthFirst(text)
  }
  // no date in this order: its finding quotes it as it was written
  if (isMonthFirst && first > 12) return `${text} (bulan dulu)`
  return isMonthFirst ? readMonthFirst(text) : text
}

/** The date in a cell of any form, as `readTanggal` gives it. */
export function readBirth(cell: string, clues: BirthClues): number {
  const text = spellOutBirth(cell, clues)
  return readTanggal(readMonthName(clues.isMonthFirst ? readMonthFirst(text) : text), clues.thisYear)
}

export function readNikBirth(cell = ''): ReturnType<typeof nikBirth> {
  const nik = readDigits(cell)
  return isSixteenDigits(nik) ? nikBirth(nik) : null
}

/** The latest year that can be meant. */
function wholeYear(year: number, { thisYear, isGrown }: BirthClues): number {
  const latest = thisYear - ((thisYear - year) % 100)
  return thisYear - latest < YOUNGEST_GROWN && isGrown?.() ? latest - 100 : latest
}

/** Fewer than eight digits can be read in several ways, so only the day in the NIK is taken. */
function separateDigits(digits: string, clues: BirthClues): string {
  if (digits.length === 8) {
    const yearFirst = digits.replace(/^(19\d\d|20\d\d)(\d\d)(\d\d)$/, '$1-$2-$3')
    if (isFullTanggal(readTanggal(yearFirst, clues.thisYear))) return yearFirst
    return digits.replace(/^(\d\d)(\d\d)(19\d\d|20\d\d)$/, '$1-$2-$3')
  }
  const birth = readNikBirth(clues.nik)
  const [day = 0, month = 0, year = 0] = splitDigits(digits)
  if (day !== birth?.hari || month !== birth.bulan || year % 100 !== birth.tahun_dua_angka) return digits
  return `${year < 100 ? wholeYear(year, clues) : year}-${month}-${day}`
}

/** A spreadsheet drops the zero before the day. */
function splitDigits(digits: string): number[] {
  const whole = digits.padStart(digits.length === 7 ? 8 : 6, '0')
  return [whole.slice(0, 2), whole.slice(2, 4), whole.slice(4)].map(Number)
}
