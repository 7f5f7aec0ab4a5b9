import { fromSpreadsheetDays, toIso } from '../../date.ts'

const LAST_DAY = 2_958_465
/** Excel takes no longer format. */
const FORMAT_CHARS_MAX = 255

/** True for a format with a day or a year outside its quoted and bracketed parts. */
export function isDateFormat(code: string): boolean {
  return /[dy]/i.test(code.slice(0, FORMAT_CHARS_MAX).replace(/"[^"]*"|\[[^\]]*\]|\\./g, ''))
}

/** The number of a date cell as YYYY-MM-DD; a number that is no day stays as it is. */
export function dateText(value: string, isDate1904: boolean): string {
  const days = Math.floor(Number(value)) + (isDate1904 ? 1_462 : 0)
  return days >= 1 && days <= LAST_DAY ? toIso(fromSpreadsheetDays(days)) : value
}
