import {
  type DateOrder,
  hasLostDigits,
  readCodeCell,
  readDateCell,
  readNumberCell,
} from '../../platform/lib/formats/cell-values.ts'
import type { Account } from '../../platform/lib/formats/table-account.ts'
import { say } from '../../platform/lib/language.ts'
import { formatTanggal } from '../../platform/lib/words/format.ts'
import type { ChosenColumn, SeenColumn, TableReading } from '../../platform/lib/formats/table-reading.ts'
import { readCell } from '../penduduk/cell.ts'
import { addFault, type FoundRow } from './table-gather.ts'

/**
 * `code`: a NIK, a card's number or a region's code, as digits. `date`: YYYY-MM-DD. `number`: as JavaScript writes it. `lower`: in small letters.
 * `account`: a code that may begin with 0.
 */
export type CellKind = 'code' | 'account' | 'date' | 'number' | 'lower'

/** Some programs write ="0123" so that a spreadsheet keeps the text. */
const TEXT_FORMULA = /^="(.*)"$/

/** Returns a function that gives the cells of a row in one spelling; a cell that can't be read stays as it is. */
export function cellReader<C extends string>(
  { columns: chosen }: TableReading<C>,
  kinds: Partial<Record<C, CellKind>>,
  account: Account,
): (row: FoundRow<C>) => Record<C, string> {
  const dated = chosen.filter(({ sebagai }) => sebagai !== '' && kinds[sebagai] === 'date')
  const orders = new Map(dated.map((column) => [column.sebagai, judgeOrder(column, dated, account)]))
  // a long report has few different days
  const days = new Map(
    dated.map(({ sebagai, words }) => {
      const order = orders.get(sebagai) ?? 'hari'
      return [sebagai, new Map(words.map(({ text }) => [text, readDateCell(text, order)]))]
    }),
  )
  let columns: C[] | undefined
  return (row) => {
    const cells = { ...row.cells }
    columns ??= Object.keys(cells) as C[]
    for (const column of columns) {
      if (cells[column] === '') continue
      const text = readCell(cells[column]).replace(TEXT_FORMULA, '$1')
      const isNumber = row.numbers?.includes(column) ?? false
      const kind = kinds[column]
      if (kind === 'account' && isNumber && !account.notes.includes(say('tabel.rekening_angka')))
        account.notes.push(say('tabel.rekening_angka'))
      const isCode = kind === 'code' || kind === 'account'
      if (isCode && hasLostDigits({ cells: [text], numbers: isNumber ? [0] : [] }, 0))
        addFault(row, column, 'galat.angka_rusak')
      const day = days.get(column)?.get(text)
      cells[column] = kind
        ? (day ?? readKind(kind, text, isNumber, orders.get(column) ?? 'hari') ?? text)
        : text
    }
    return cells
  }
}

function readKind(kind: CellKind, text: string, isNumber: boolean, order: DateOrder): string | null {
  switch (kind) {
    case 'account':
    case 'code': {
      const digits = readCodeCell(text)
      return /^\d+$/.test(digits) ? digits : null
    }
    case 'date':
      return readDateCell(text, order)
    case 'lower':
      return text.toLowerCase()
    case 'number':
      // 1200.000 is not understood, and must not pass as it is
      return text === '' || text === '-' ? '' : String(readNumberCell(text, isNumber) ?? Number.NaN)
  }
}

/** The one order of day and month that these columns show; null for none or both. */
export function findOrder(columns: readonly SeenColumn[]): DateOrder | null {
  const [order = null, other] = new Set(columns.flatMap(({ orders }) => orders))
  return other ? null : order
}

/**
 * The day comes first, unless the column shows the opposite, or else the file's other dates do. Where that decides a date, the officer
 * is told with an example.
 */
function judgeOrder(
  { sebagai, words }: ChosenColumn,
  dated: readonly ChosenColumn[],
  { notes }: Account,
): DateOrder {
  const shown = findOrder(dated.filter((one) => one.sebagai === sebagai)) ?? findOrder(dated)
  const order = shown ?? 'hari'
  const example = words.find(({ text }) => readDateCell(text, 'hari') !== readDateCell(text, 'bulan'))?.text
  if (example !== undefined && shown !== 'hari')
    notes.push(
      `Tanggal dibaca dengan ${order} di depan: ${example} berarti ${sayDay(readDateCell(example, order))}.`,
    )
  return order
}

function sayDay(day: string | null): string {
  return day === null ? 'tidak ada' : formatTanggal('id', day)
}
