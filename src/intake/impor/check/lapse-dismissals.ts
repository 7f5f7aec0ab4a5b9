import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { CHECK, DISMISSED } from '../../../core/table/checks/row-checks.ts'
import { SHAPE_ANSWER } from '../../../core/table/checks/shape-holds.ts'
import { ALL_ROWS } from '../../../core/table/table-splits.ts'
import { SET_ASIDE } from '../../../core/table/table-walk.ts'
import type { Waiting } from '../account/survey-file.ts'

/** The form's field that says which rows were read when its checks were shown. */
export const SHOWN_ROWS = 'baris_tampil'

/** How many rows are left out, then the sheets that are read. */
export function formatReadRows(waiting: Waiting): string {
  return [countLeftOut(waiting), ...(waiting.susunan.lembar ?? [])].join('.')
}

/** A dismissal covers the rows that its sender saw. Once more are read, these answers take it back. */
export function listLapsed(waiting: Waiting, shown: string | undefined): TableAnswers {
  const { lembar = [], jawaban = {} } = waiting.susunan
  const [leftOut = 0, ...sheets] = shown?.split('.').map(Number) ?? []
  const hasMore = countLeftOut(waiting) < leftOut || lembar.some((n) => !sheets.includes(n))
  if (shown === undefined || !hasMore) return {}
  const { unread = [], mixed } = waiting.account.checked ?? {}
  const places = unread.filter(({ isKnown }) => !isKnown).map(({ place }) => place)
  const dismissals = [
    ...places.map(CHECK.numbers),
    ...(mixed ? [CHECK.people] : []),
    CHECK.holder,
    SHAPE_ANSWER.values,
  ]
  const lapsed = [
    ...dismissals.filter((one) => jawaban[one] === DISMISSED),
    ...places.map((place) => `saring.${place}`).filter((one) => jawaban[one] === ALL_ROWS),
  ]
  return Object.fromEntries(lapsed.map((one) => [one, '']))
}

function countLeftOut({ account: { rows, held = {} }, susunan }: Waiting): number {
  // a held row of deciles counts among those left out
  const waiting = susunan.pintu === 'desil' ? sumBy(Object.values(held), ({ jumlah }) => jumlah) : 0
  return sumBy(SET_ASIDE, (fate) => (fate === 'kosong' ? 0 : (rows[fate] ?? 0))) - waiting
}
