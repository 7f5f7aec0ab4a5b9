import { writeFileSync } from 'node:fs'
import Holidays from 'date-holidays'

/** The library's table of the Islamic calendar ends in 2077. */
const [FIRST_YEAR, LAST_YEAR] = [2022, 2076]

/**
 * Indonesia's public holidays of a year, as lines of data/hari-libur.tsv. The library has every country and 47 MB, so only
 * that file is shipped. `node test/support/repository/build-holidays.ts` writes it; a test fails when it is out of date.
 */
export function buildHolidays(year: number): string[] {
  const calendar = new Holidays('ID', { languages: ['id'], types: ['public'] })
  return calendar.getHolidays(year).map(({ date, name }) => `${date.slice(0, 10)}\t${name}`)
}

if (import.meta.main) {
  const years = Array.from({ length: LAST_YEAR - FIRST_YEAR + 1 }, (_, n) => FIRST_YEAR + n)
  const file = new URL('../../../data/hari-libur.tsv', import.meta.url)
  writeFileSync(file, `${years.flatMap(buildHolidays).join('\n')}\n`)
}
