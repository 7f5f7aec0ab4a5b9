import { headingKey } from '../../../platform/lib/formats/table/table-head.ts'
import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { READ, SKIP } from '../table-sheets.ts'
import { listValues } from '../table-splits.ts'
import { hashWord } from '../table-words.ts'
import { DISMISSED } from './row-checks.ts'
import { isUnknownStatus, SHAPE_ANSWER, type ShapeHold } from './shape-holds.ts'

/** What an office has answered about earlier files with this head. `marks` hold hashes, and no cell. */
export interface Recalled {
  marks: readonly string[]
  /** The programme that the list is about: a value may bar people from one and not from another. */
  scope: string
}

const PREFIX = 'periksa.'
const LEFT_OUT = '.tidak'
/** The newest are kept. */
const MOST_MARKS = 500

/** `about`: the hash of a value that takes part, or the check that was dismissed for the column. */
export function isRecalled(recalled: Recalled, column: ChosenColumn, about: string): boolean {
  return recalled.marks.includes(markOf(recalled, column, about))
}

/** The answers that leave out what was left out before. A list that is about no one programme is asked again. */
export function recallLeftOut(recalled: Recalled, columns: readonly ChosenColumn[]): TableAnswers {
  if (!recalled.scope || !recalled.marks.some((one) => one.endsWith(LEFT_OUT))) return {}
  const answers = listUnreadValues(columns).flatMap(({ column, hash, parameter }) =>
    isRecalled(recalled, column, hash + LEFT_OUT) ? [[parameter, SKIP]] : [],
  )
  return Object.fromEntries(answers)
}

/** The marks to keep. `doubts`: what the sheet would have held without any answer. */
export function markAnswers(
  recalled: Recalled,
  columns: readonly ChosenColumn[],
  said: TableAnswers,
  doubts: readonly ShapeHold[],
): string[] {
  const marks = new Set(recalled.marks.filter((one) => one.startsWith(PREFIX)))
  for (const doubt of doubts) {
    const { check, place, about } = doubt
    const column = columns.find((one) => one.place === place)
    if (!column || check === 'desa') continue
    const mark = markOf(recalled, column, check === 'isi' ? (about[0] ?? '') : check)
    const own = check === 'isi' ? said[`saring.${place}.${about[0]}`] : undefined
    const dismissal = {
      isi: isUnknownStatus(doubt) ? SHAPE_ANSWER.statuses : SHAPE_ANSWER.values,
      kolom: SHAPE_ANSWER.column(place),
      pasangan: SHAPE_ANSWER.pair,
    }
    if (!own && said[dismissal[check]] !== DISMISSED) continue
    marks.delete(mark)
    marks.delete(mark + LEFT_OUT)
    if (own === SKIP) marks.add(mark + LEFT_OUT)
    else if (!own || own === READ) marks.add(mark)
  }
  return [...marks].slice(-MOST_MARKS)
}

function listUnreadValues(
  columns: readonly ChosenColumn[],
): { column: ChosenColumn; hash: string; parameter: string }[] {
  return columns
    .filter(({ sebagai }) => sebagai === '')
    .flatMap((column) =>
      listValues(column).map(({ text }) => {
        const hash = hashWord(text)
        return { column, hash, parameter: `saring.${column.place}.${hash}` }
      }),
    )
}

function markOf({ scope }: Recalled, { judul, place }: ChosenColumn, about: string): string {
  return `${PREFIX}${hashWord(`${scope} ${headingKey(judul) || place}`)}.${about}`
}
