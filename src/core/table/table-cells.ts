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
import type { ChosenColumn, TableReading } from '../../platform/lib/formats/table-reading.ts'
import {
  askQuestion,
  type TableAnswers,
  type TableQuestion,
} from '../../platform/lib/formats/table-question.ts'
import type { FieldFault } from '../../platform/lib/field-fault.ts'
import { readCell } from '../penduduk/cell.ts'
import type { FoundRow } from './table-gather.ts'
import { UNREAD } from './table-columns.ts'
import { tellColumn } from './table-choose.ts'

/**
 * `code`: a NIK, a card's number or a region's code, as digits. `date`: YYYY-MM-DD. `number`: as JavaScript writes it. `lower`: in small letters.
 * `account`: a code that may begin with 0.
 */
export type CellKind = 'code' | 'account' | 'date' | 'number' | 'lower'

const ORDERS: readonly DateOrder[] = ['hari', 'bulan']
/** Some programs write ="0123" so that a spreadsheet keeps the text. */
const TEXT_FORMULA = /^="(.*)"$/

/** Returns a function that gives the cells of a row in one spelling; a cell that can't be read stays as it is. */
export function cellReader<C extends string>(
  reading: TableReading<C> & Dated,
  kinds: Partial<Record<C, CellKind>>,
  account: Account,
): (row: FoundRow<C>) => Record<C, string> {
  const dated = reading.columns.filter(({ sebagai }) => sebagai !== '' && kinds[sebagai] === 'date')
  const names = dated.map(({ sebagai }) => sebagai)
  const orders = new Map(dated.map((column) => [column.sebagai, judgeOrder(column, reading, names, account)]))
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
      if (kind === 'date' && orders.get(column) === null && isAmbiguous(text))
        addFault(row, column, 'galat.hari')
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

type Dated = Pick<TableReading, 'columns'> & { answers: TableAnswers }

function listOrders(columns: readonly ChosenColumn[], names: readonly string[]): DateOrder[] {
  return [...new Set(columns.flatMap(({ sebagai, orders }) => (names.includes(sebagai) ? orders : [])))]
}

/**
 * A column's order of day and month: as answered, as it shows, as the `others` show, or the day first. Null when it shows both, or may
 * show one only in rows that were not looked at.
 */
export function findOrder(
  { columns, answers }: Dated,
  column: string,
  others: readonly string[] = [],
): DateOrder | null {
  const said = ORDERS.find((one) => one === answers[`semua.urutan.${column}`])
  const [own, all] = [listOrders(columns, [column]), listOrders(columns, others)]
  if (said || own.length > 1) return said ?? null
  if (own.length === 0 && columns.some(({ isSample }) => isSample)) return null
  return own[0] ?? (all.join() === 'bulan' ? 'bulan' : 'hari')
}

/** Is this another day in each order? */
function isAmbiguous(text: string): boolean {
  const [first, second] = ORDERS.map((order) => readDateCell(text, order))
  return first !== null && second !== null && first !== second
}

/** For each column whose order is not known. Without an answer, a date that fits both is not read. */
export function askOrders(
  columns: readonly ChosenColumn[],
  dates: readonly string[],
  answers: TableAnswers,
): TableQuestion[] {
  const pilihan = [UNREAD, ...ORDERS].map((nilai) => ({ nilai, label: say('tabel.urutan', { nilai }) }))
  const bawaan = answers['saring'] === 'tanya' ? null : UNREAD
  return dates.flatMap((name) => {
    const column = columns.find(({ sebagai }) => sebagai === name)
    const parameter = `semua.urutan.${name}`
    if (!column || (findOrder({ columns, answers }, name) !== null && !answers[parameter])) return []
    const teks = say('tabel.tanya.urutan', { judul: tellColumn(column) })
    return askQuestion({ tentang: 'tanggal', parameter, teks, pilihan, bawaan }, answers)
  })
}

/** Where the order decides a date and the file does not show the day first, the officer is told with an example. */
function judgeOrder(
  { sebagai, words }: ChosenColumn,
  reading: Dated,
  dated: readonly string[],
  { notes }: Account,
): DateOrder | null {
  const order = findOrder(reading, sebagai, dated)
  const isShown = [[sebagai], dated].some((names) => listOrders(reading.columns, names).join() === 'hari')
  const example = words.find(({ text }) => readDateCell(text, 'hari') !== readDateCell(text, 'bulan'))?.text
  if (example !== undefined && order !== null && !(isShown && order === 'hari'))
    notes.push(
      `Tanggal dibaca dengan ${order} di depan: ${example} berarti ${sayDay(readDateCell(example, order))}.`,
    )
  return order
}

function sayDay(day: string | null): string {
  return day === null ? 'tidak ada' : formatTanggal('id', day)
}

export function addFault<C extends string>(row: FoundRow<C>, column: C, galat: FieldFault): void {
  row.faults = [...(row.faults ?? []), [column, galat]]
}
