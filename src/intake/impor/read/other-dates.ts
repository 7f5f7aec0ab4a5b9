/** Dates as only some programs write them, changed into day-month-year; any other text stays as it is. */

const MONTH_FIRST = /^\s*(\d{1,2})([-/.])(\d{1,2})\2(\d{4})/
const MONTH_NAME = /^\s*(\d{1,2})[\s\-/.]+([a-z]{3,9})[\s\-/.,]+(\d{4})/i

const MONTHS: readonly string[] = [
  ...['jan', 'feb peb', 'mar', 'apr', 'mei may', 'jun', 'jul'],
  ...['agu ags agt aug', 'sep', 'okt oct', 'nov nop', 'des dec'],
]

/** 07/31/1980 becomes 31/07/1980. */
export function readMonthFirst(text: string): string {
  return text.replace(MONTH_FIRST, '$3$2$1$2$4')
}

/** 7 Juni 1995 and 07-JUN-1995 become 7-6-1995. */
export function readMonthName(text: string): string {
  return text.replace(MONTH_NAME, (whole, day: string, name: string, year: string) => {
    const month = MONTHS.findIndex((names) => names.split(' ').includes(name.slice(0, 3).toLowerCase()))
    return month < 0 ? whole : `${day}-${month + 1}-${year}`
  })
}

export function hasMonthName(text: string): boolean {
  return readMonthName(text) !== text
}
