import {
  type DateOrder,
  hasLostDigits,
  readCodeCell,
  readDateCell,
  readFullDate,
  readIdentityCell,
  readNumberCell,
  oncePerCell,
} from '../../platform/lib/formats/table/cell-values.ts'
import { say } from '../../platform/lib/language.ts'
import { formatTanggal } from '../../platform/lib/words/format.ts'
import type { ChosenColumn } from '../../platform/lib/formats/table/table-reading.ts'
import type { Question } from '../../platform/lib/formats/table/table-question.ts'
import { readCell } from '../penduduk/cells/cell.ts'
import type { FoundRow } from './table-gather.ts'
import { UNREAD, listColumns } from './table-columns.ts'
import { tellColumn } from './table-choose.ts'
import type { Chosen } from './table-reading.ts'
import { wordReader } from './table-words.ts'

/**
 * `code`: digits, as of a region. `identity`: a NIK or a card's number, '' for a stand-in.
 * `date`: YYYY-MM-DD. `number`: as JavaScript writes it. `lower`: in small letters.
 * `account`: a code that may begin with 0. `birth`: a date whose century is not guessed.
 */
export type CellKind = 'code' | 'identity' | 'account' | 'date' | 'birth' | 'number' | 'lower'

const DATED: readonly (CellKind | undefined)[] = ['date', 'birth']
const ORDERS: readonly DateOrder[] = ['hari', 'bulan']
/** Some programs write ="0123" so that a spreadsheet keeps the text. */
const TEXT_FORMULA = /^="(.*)"$/
/** "(ribu Rp)" or "dalam jutaan", but not "BLT (300 ribu)". */
const SCALE = /(?:^|\(|\bdalam )(?:rp\W*)?(?:(juta)|ribu|x ?1\.?000|000)(?:an)?\b\D*$/i
/** A larger number under such a unit may be written in full. */
const MOST_SCALED = 10_000

/** Returns a function that gives the cells of a row in one spelling; a cell that can't be read stays as it is. */
export function cellReader<C extends string>(
  reading: Chosen<C>,
  kinds: Partial<Record<C, CellKind>>,
  notes: string[],
): (row: FoundRow<C>) => Record<C, string> {
  const dated = reading.columns.filter(({ sebagai }) => sebagai !== '' && DATED.includes(kinds[sebagai]))
  const names = dated.map(({ sebagai }) => sebagai)
  const orders = new Map(dated.map((column) => [column.sebagai, judgeOrder(column, reading, names, notes)]))
  const readWord = wordReader(reading.answers)
  const readTyped = numberReader([], notes)
  const readers = listColumns(reading.wanted).map((column) => {
    const read =
      kinds[column] === 'number'
        ? numberReader(
            reading.columns.filter(({ sebagai }) => sebagai === column),
            notes,
          )
        : kindReader(kinds[column], orders.get(column) ?? 'hari')
    return { column, kind: kinds[column], read, hasWords: column in (reading.wanted.words ?? {}) }
  })
  return (row) => {
    const cells = { ...row.cells }
    for (const { column, kind, read, hasWords } of readers) {
      if (cells[column] === '') continue
      const text = readCell(cells[column]).replace(TEXT_FORMULA, '$1')
      const isNumber = row.record.numbers?.includes(row.head.names.indexOf(column)) ?? false
      if (kind === 'account' && isNumber && !notes.includes(say('tabel.rekening_angka')))
        notes.push(say('tabel.rekening_angka'))
      const isCode = kind === 'code' || kind === 'identity' || kind === 'account'
      if (isCode && hasLostDigits({ cells: [text], numbers: isNumber ? [0] : [] }, 0))
        row.faults.push([column, 'galat.angka_rusak'])
      if (orders.get(column) === null && isAmbiguous(text)) row.faults.push([column, 'galat.hari'])
      // a typed amount has neither the format nor the unit of the cell that it replaces
      const isTyped = kind === 'number' && (row.record.given?.[column] || !row.head.names.includes(column))
      const value = (isTyped ? readTyped(text, false) : read(text, isNumber)) ?? text
      cells[column] = hasWords ? readWord(column, value) : value
    }
    return cells
  }
}

type ReadKind = (text: string, isNumber: boolean) => string | null | undefined

function kindReader(kind: CellKind | undefined, order: DateOrder): ReadKind {
  if (kind === 'code' || kind === 'account') return (text) => /^\d+$/.exec(readCodeCell(text))?.[0]
  if (kind === 'identity') return (text) => /^\d*$/.exec(readIdentityCell(text))?.[0]
  if (kind === 'date') return oncePerCell((text) => readDateCell(text, order))
  if (kind === 'birth') return (text) => readFullDate(text, order)
  return (text) => (kind === 'lower' ? text.toLowerCase() : text)
}

/** A heading, or a row of units under it, may say that the numbers are thousands. */
function numberReader(columns: readonly ChosenColumn[], notes: string[]): ReadKind {
  const texts = columns.flatMap(({ judul, words }) => [
    judul,
    ...words.flatMap(({ text }) => (/^\d/.test(text) ? [] : text)),
  ])
  const unit = texts.map((text) => SCALE.exec(text)).find(Boolean)
  const jumlah = unit?.[1] ? 1_000_000 : 1_000
  if (unit) notes.push(say('tabel.dikalikan', { kata: unit.input, jumlah }))
  const scale = (value: number): number => {
    if (!unit) return value
    return value < MOST_SCALED ? Math.round(value * jumlah) : Number.NaN
  }
  // 1200.000 is not understood, and must not pass as it is
  return (text, isNumber) =>
    /^-?$/.test(text) ? '' : String(scale(readNumberCell(text, isNumber) ?? Number.NaN))
}

function listOrders(columns: readonly ChosenColumn[], names: readonly string[]): DateOrder[] {
  return [...new Set(columns.flatMap(({ sebagai, orders }) => (names.includes(sebagai) ? orders : [])))]
}

/**
 * A column's order of day and month: as answered, as it shows, as the `others` show, or the day first. Null when it shows both, or may
 * show one only in rows that were not looked at.
 */
export function findOrder(
  { columns, answers }: Chosen,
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
export function askOrders(chosen: Chosen): Question[] {
  const { wanted, columns, answers } = chosen
  const pilihan = [UNREAD, ...ORDERS].map((nilai) => ({ nilai, label: say('tabel.urutan', { nilai }) }))
  const bawaan = answers['saring'] === 'tanya' ? null : UNREAD
  return (wanted.dates ?? []).flatMap((name): Question | [] => {
    const column = columns.find(({ sebagai }) => sebagai === name)
    const parameter = `semua.urutan.${name}`
    if (!column || (findOrder(chosen, name) !== null && !answers[parameter])) return []
    const teks = say('tabel.tanya.urutan', { judul: tellColumn(column) })
    return { tentang: 'tanggal', parameter, teks, pilihan, bawaan }
  })
}

/** Where the order decides a date and the file does not show the day first, the officer is told with an example. */
function judgeOrder(
  { sebagai, words }: ChosenColumn,
  reading: Chosen,
  dated: readonly string[],
  notes: string[],
): DateOrder | null {
  const order = findOrder(reading, sebagai, dated)
  const isShown = [[sebagai], dated].some((names) => listOrders(reading.columns, names).join() === 'hari')
  const example = words.find(({ text }) => readDateCell(text, 'hari') !== readDateCell(text, 'bulan'))?.text
  if (example === undefined || order === null || (isShown && order === 'hari')) return order
  const day = readDateCell(example, order)
  const meant = day === null ? 'tidak ada' : formatTanggal('id', day)
  notes.push(`Tanggal dibaca dengan ${order} di depan: ${example} berarti ${meant}.`)
  return order
}
