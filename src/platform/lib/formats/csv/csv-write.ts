const FORMULA = /^[=+\-@\t\r]/
const LINE_BREAKS = /\r\n|[\r\n]/g
/** Where Excel separates cells with semicolons, as in Indonesia, quotes inside a line don't count: a cell begins here. */
const LATER_FORMULA = /([;\t])(?=[=+\-@])/g

/**
 * One line of a CSV that a spreadsheet may open. Each cell is quoted; a cell that a spreadsheet would run as a
 * formula starts with an apostrophe (ASVS V1.2.10); line breaks inside a cell become spaces; the line ends with LF.
 */
export function csvLine(cells: readonly string[]): string {
  return `${cells.map(csvCell).join(',')}\n`
}

function csvCell(text: string): string {
  const flat = text.replace(LINE_BREAKS, ' ').replace(LATER_FORMULA, "$1'")
  return `"${(FORMULA.test(text) ? `'${flat}` : flat).replaceAll('"', '""')}"`
}
