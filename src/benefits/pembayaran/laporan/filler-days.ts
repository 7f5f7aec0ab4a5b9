import { isDate } from '../../../platform/lib/date.ts'

/** No period that can be reported is older. */
const FIRST_DAY = '2001-01-01'
/** The Unix epoch and Excel's zero with a year of two digits, and a database's last day. */
const FAR_FILLERS = ['2070-01-01', '2069-12-31', '2099-12-30', '2099-12-31', '9999-12-31']
/** Such as 0, 0000-00-00, 00/01/1900 and 30 November -0001, which are read as no date. */
const UNREAD_FILLER = /^0[0\W]*$|\b(000[01]|1899|1900|9999)\b/

/** Is this what a program prints where it has no day? `cell`: as YYYY-MM-DD if it could be read. */
export function isFillerDay(cell: string): boolean {
  return isDate(cell) ? cell < FIRST_DAY || FAR_FILLERS.includes(cell) : UNREAD_FILLER.test(cell)
}
