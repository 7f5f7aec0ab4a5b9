import { daysInMonth, isLeapYear } from '../date.ts'

/** The format of a NIK or no_kk. Always text, never a JavaScript number: numbers from Papua would lose a digit. */
const DIGITS = 16
const ZERO = 0x30
const SEPARATORS = /(?<=\d)[\s.\-\u2010]+(?=\d)/g
/** What a program writes behind a whole number that it held as a decimal one. */
const NO_FRACTION = /^(\d{10,})[.,]0{1,2}$/

/** KODE.md "Reading a cell": spaces, dots and hyphens between digits are dropped in nik, no_kk and kode_desa. */
export function readDigits(cell: string): string {
  return isDigits(cell) ? cell : cell.replace(NO_FRACTION, '$1').replace(SEPARATORS, '')
}

/**
 * OpenSID has `0` for no NIK or card, or a temporary number: 0, the village's code and a serial of five digits. The last form is
 * what our file for OpenSID gives a family without a card.
 */
const STAND_IN = /^0(?:[1-9]\d{5}[1-3]\d{8}|0(?!0{9})\d{9}0{5})?$/

/** Does this number only stand in for a NIK or card that somebody lacks? */
export function isStandIn(digits: string): boolean {
  return digits.charCodeAt(0) === ZERO && STAND_IN.test(digits)
}

/** A file's NIK or card number, or '' for a stand-in. */
export function unlessStandIn(digits: string): string {
  return isStandIn(digits) ? '' : digits
}

/** True for sixteen digits that are not all the same (KODE.md A01, A07). */
export function isWellFormed(number: string): boolean {
  if (!isSixteenDigits(number)) return false
  for (let i = 1; i < 16; i += 1) if (number.charCodeAt(i) !== number.charCodeAt(0)) return true
  return false
}

/** True for exactly sixteen digits. */
export function isSixteenDigits(text: string): boolean {
  return text.length === DIGITS && isDigits(text)
}

/** True for '' too. A loop, because a check asks several times for each row, and a pattern takes longer to start. */
export function isDigits(text: string): boolean {
  for (let i = 0; i < text.length; i += 1) if ((text.charCodeAt(i) - ZERO) >>> 0 > 9) return false
  return true
}

/** The number that the digits from `from` to before `to` spell. */
export function numberAt(digits: string, from: number, to: number): number {
  let number = 0
  for (let i = from; i < to; i += 1) number = number * 10 + digits.charCodeAt(i) - ZERO
  return number
}

export interface NikBirth {
  hari: number
  bulan: number
  /** Two digits: 25 may be 1925 or 2025. Only the declared date of birth can decide. */
  tahun_dua_angka: number
  jenis_kelamin: 'L' | 'P'
}

/**
 * The date of birth in a NIK of sixteen digits (digits 7-12; 40 is added to the day for women), or null when there is
 * no such day (KODE.md A02; 29 February is valid if 19yy or 20yy is a leap year).
 */
export function nikBirth(nik: string): NikBirth | null {
  if (nik.length < 12) return null
  const dayOfSex = numberAt(nik, 6, 8)
  const bulan = numberAt(nik, 8, 10)
  const yy = numberAt(nik, 10, 12)
  const hari = dayOfSex > 40 ? dayOfSex - 40 : dayOfSex
  const leap = isLeapYear(1900 + yy) || isLeapYear(2000 + yy)
  if (hari < 1 || hari > daysInMonth(leap ? 2000 : 2001, bulan)) return null
  return { hari, bulan, tahun_dua_angka: yy, jenis_kelamin: dayOfSex > 40 ? 'P' : 'L' }
}

const MASK = /[*xX#•·●?_…]+/

/** True for a number with digits hidden, as public lists print it: `330215******9742`. */
export function isMasked(number: string): boolean {
  return MASK.test(number) && /^\d{2,15}$/.test(partsOf(number).join(''))
}

/** Could this be the masked number? */
export function fitsMask(masked: string, number: string): boolean {
  return readMask(masked).test(number)
}

/** A mask of another length hides any number of digits. */
export function readMask(masked: string): RegExp {
  const marks = masked.replace(/[\s.-]/g, '')
  const pattern = marks.length === DIGITS ? marks.replace(/\D/g, '.') : partsOf(masked).join('.+')
  return new RegExp(`^${pattern}$`)
}

function partsOf(masked: string): string[] {
  return masked.replace(/[\s.-]/g, '').split(MASK)
}
