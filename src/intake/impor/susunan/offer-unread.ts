import type { SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import type { ChosenColumn } from '../../../platform/lib/formats/table/table-reading.ts'
import { say } from '../../../platform/lib/language.ts'
import { readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import { offerReadingAs } from '../../../core/table/checks/offer-reading.ts'
import { listShapeHolds } from '../../../core/table/checks/shape-holds.ts'
import { sumRows, tellColumn } from '../../../core/table/table-choose.ts'
import { ADDED_UP, columnLabel } from '../../../core/table/vocabulary/column-names.ts'
import type { Asking } from './doubt.ts'

/** An unread column, and the fact that it may hold. */
export interface UnreadOffer {
  column: ChosenColumn
  as: string
  /** It may be about another person of the row. */
  mayBeOthers: boolean
}

/** One line for all unread columns that seem to hold a fact, with a button for each. */
export function offerUnreadColumns(asking: Asking, likely: readonly UnreadOffer[]): SheetCheck[] {
  const places = findSecondAddresses(asking).filter(({ column }) =>
    likely.every((one) => one.column.place !== column.place),
  )
  // a red check has the same button
  const held = listShapeHolds(asking.susunan.jawaban ?? {}).filter(({ check }) => check === 'kolom')
  const offers = [...likely, ...places].filter(({ column }) =>
    held.every(({ place }) => place !== column.place),
  )
  const [first] = offers
  if (!first) return []
  const judul = offers.map(({ column }) => `"${tellColumn(column)}"`).join(', ')
  const hal = offers.some(({ mayBeOthers }) => mayBeOthers) ? 'ragu' : 'mirip'
  const buttons = offers.map(({ column, as }) =>
    offerReadingAs(column, as, columnLabel(as), releaseColumn(asking, as)),
  )
  const text = say('isi_lembar.tak_dibaca', { judul, hal })
  return [{ state: 'perhatikan', text, column: first.column.place, buttons }]
}

/** A newer column takes the place of the one that is read. */
function releaseColumn({ susunan }: Asking, as: string): Record<string, string> {
  const place = susunan.kolom.findIndex((one) => one === as)
  return place < 0 || ADDED_UP.some((one) => one === as) ? {} : { [`kolom.${place}`]: '' }
}

/** Where the address that is read has gaps, another one may be the better. */
function findSecondAddresses({ columns, guess }: Asking): UnreadOffer[] {
  const read = columns.filter(({ sebagai }) => sebagai === 'alamat')
  const countFilled = ({ words }: ChosenColumn): number =>
    sumRows(words.filter(({ text }) => readOptionalCell(text) !== ''))
  if (read.length === 0) return []
  return columns
    .filter(({ sebagai, judul, place }) => sebagai === '' && /^alamat/i.test(judul) && !guess.isOthers[place])
    .filter((column) => read.every((one) => countFilled(one) < one.rows) && countFilled(column) > 0)
    .map((column) => ({ column, as: 'alamat', mayBeOthers: false }))
}
