import {
  type DateOrder,
  hasLostDigits,
  judgeDateOrder,
  readCodeCell,
  readDateCell,
  readNumberCell,
} from '../../platform/lib/formats/cell-values.ts'
import type { Account } from '../../platform/lib/formats/table-account.ts'
import { say } from '../../platform/lib/language.ts'
import { formatTanggal } from '../../platform/lib/words/format.ts'
import { readCell } from '../penduduk/cell.ts'
import { addFault, type FoundRow } from './table-gather.ts'

/**
 * `code`: a NIK, a card's number or a region's code, as digits. `date`: YYYY-MM-DD. `number`: as JavaScript writes it. `lower`: in small letters.
 * `account`: a code that may begin with 0.
 */
export type CellKind = 'code' | 'account' | 'date' | 'number' | 'lower'

/** Some programs write ="0123" so that a spreadsheet keeps the text. */
const TEXT_FORMULA = /^="(.*)"$/

/** Returns a function that adds the dates of a row to `dates`, as they are written. */
export function dateCollector<C extends string>(
  kinds: Partial<Record<C, CellKind>>,
  dates: Set<string>,
): (row: FoundRow<C>) => void {
  const columns = (Object.keys(kinds) as C[]).filter((column) => kinds[column] === 'date')
  return ({ cells }) => {
    for (const column of columns) if (column in cells) dates.add(readCell(cells[column]))
  }
}

/**
 * Returns a function that gives the cells of a row in one spelling; a cell that can't be read stays as it is. The order of day and month
 * is judged from all `dates` of the table, and noted in the account.
 */
export function cellReader<C extends string>(
  dates: ReadonlySet<string>,
  kinds: Partial<Record<C, CellKind>>,
  account: Account,
): (row: FoundRow<C>) => Record<C, string> {
  const order = judgeOrder(dates, account)
  const days = new Map([...dates].map((text) => [text, readDateCell(text, order)]))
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
      const day = kind === 'date' ? days.get(text) : null
      cells[column] = kind ? (day ?? readKind(kind, text, isNumber, order) ?? text) : text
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

/** The day comes first, unless the file shows the opposite. Where that decides a date, the officer is told with an example. */
function judgeOrder(dates: ReadonlySet<string>, { notes }: Account): DateOrder {
  const shown = judgeDateOrder(dates)
  const order = shown === 'bulan' ? 'bulan' : 'hari'
  const example = [...dates].find((text) => readDateCell(text, 'hari') !== readDateCell(text, 'bulan'))
  if (example !== undefined && shown !== 'hari')
    notes.push(
      `Tanggal dibaca dengan ${order} di depan: ${example} berarti ${sayDay(readDateCell(example, order))}.`,
    )
  return order
}

function sayDay(day: string | null): string {
  return day === null ? 'tidak ada' : formatTanggal('id', day)
}
