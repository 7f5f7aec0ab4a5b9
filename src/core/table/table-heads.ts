import type { TableAnswers } from '../../platform/lib/formats/table/table-question.ts'
import { sumRows } from './table-choose.ts'
import { type Columns, namer } from './table-columns.ts'
import { isNameHeading, splitHeading } from './table-relatives.ts'
import type { Survey } from './table-survey.ts'
import { seeColumns } from './table-tally.ts'

const OF_HEAD = /\b(kepala (keluarga|rumah tangga|kk)|krt)\b/

/**
 * A list with one row a family names only its heads. Their names are then the rows' own, and so is what else it says of them.
 * Any other list keeps `names`: there the head's name is repeated for the members, or written once above them.
 */
export function readHeadsAsOwn<C extends string>(
  survey: Survey<C>,
  wanted: Columns<C>,
  names: readonly (C | '')[],
  answers: TableAnswers,
): readonly (C | '')[] {
  const { heads } = wanted
  if (!heads || names.includes(heads.own)) return names
  const nameOf = namer(wanted)
  const own = survey.headings.map(
    (heading, n) => names[n] || nameOf(splitHeading(heading).join(' ').replace(OF_HEAD, '')),
  )
  const named = seeColumns(survey, survey.sheets, own).filter(
    ({ judul, sebagai, words }) =>
      (sebagai === '' ? isNameHeading(judul) : [heads.column, heads.own].includes(sebagai)) &&
      words.some(({ text }) => /\p{L}{2}/u.test(text) && !/\d/.test(text)),
  )
  const [only] = named
  if (!only || only.sebagai === '' || named.length > 1) return names
  if (names.some((_, n) => n !== only.place && answers[`kolom.${n}`] === heads.own)) return names
  const once = only.words.filter(({ rows }) => rows === 1)
  const isOneEach = only.filled * 4 >= only.rows * 3 && once.length * 2 > sumRows(only.words)
  return isOneEach ? own.with(only.place, heads.own) : names
}
