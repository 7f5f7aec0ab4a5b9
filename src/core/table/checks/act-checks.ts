import { readCell } from '../../penduduk/cells/cell.ts'
import { hasFinalStatus, isAboutAid, listsPeople, UNREAD } from '../table-columns.ts'
import type { ReadColumn, Reading } from '../table-reading.ts'
import { hasNik } from '../table-tally.ts'
import { wordReader } from '../table-words.ts'
import { isHolding } from './ask-checks.ts'
import { RowChecks } from './row-checks.ts'
import { listUnknownStatuses } from './status-words.ts'
import { listLongNumbers } from '../../../platform/lib/formats/table/cell-values.ts'

/** The checks for one pass over an act's table; null where none are asked for. */
export function createRowChecks(reading: Reading): RowChecks | null {
  const { wanted, survey, columns, answers } = reading
  if (!isChecked(reading)) return null
  const names = survey.headings.map(() => '')
  for (const { place, sebagai } of columns) names[place] = sebagai
  const known = columns.filter((column) => isExplained(column, reading)).map(({ place }) => place)
  const [status, readWord] = [wanted.status?.column ?? '', wordReader(answers)]
  // a word that nobody understands does not say that its row got nothing
  const unknown = new Set(listUnknownStatuses(reading).map(({ text }) => text))
  const isOut = (cellAt: (place: number) => string): boolean => {
    const cell = cellAt(names.indexOf(status))
    if (!hasFinalStatus(wanted, columns) || unknown.has(readCell(cell))) return false
    return wanted.isOut?.(status, readWord(status, cell.trim())) ?? false
  }
  return new RowChecks({ layout: survey, names, answers, isAboutAid: isAboutAid(wanted), known, isOut })
}

export function isChecked({ wanted, answers }: Pick<Reading, 'wanted' | 'answers'>): boolean {
  return isHolding(answers) && listsPeople(wanted)
}

/** The check of numbers asks about this unread column and holds its rows, so no question need hold the file. It sees no masked number. */
export function isLeftToCheck(
  { place, words }: ReadColumn,
  chosen: Pick<Reading, 'wanted' | 'answers'>,
): boolean {
  const isOpen = (chosen.answers[`saring.${place}`] || UNREAD) === UNREAD
  return (
    isOpen &&
    isChecked(chosen) &&
    words.every(({ text }) => !hasNik(text) || listLongNumbers(text).length > 0)
  )
}

/** A layout knows the column, or the door reads its numbers as part of a remark. */
function isExplained({ sebagai, guessed, isKnown, judul, words }: ReadColumn, { wanted }: Reading): boolean {
  if (sebagai !== '') return false
  const numbered = words.filter(({ text }) => hasNik(text))
  const isRemark = (text: string): boolean =>
    /\p{L}/u.test(text) && (wanted.knowsRemark?.(text, judul) ?? false)
  return (isKnown && guessed === '') || (numbered.length > 0 && numbered.every(({ text }) => isRemark(text)))
}
