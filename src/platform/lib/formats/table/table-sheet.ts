import { checkLimit, LIMITS } from '../../limits.ts'
import { sumBy } from '../../sum.ts'
import type { FileRecord } from '../csv/csv-file.ts'

/** One sheet of a table file. */
export interface TableSheet {
  /** '' in a format without sheets. */
  nama: string
  isHidden: boolean
  hiddenColumns: readonly number[]
  /** The records in batches, from the beginning at each call. Empty rows may be missing. */
  read: () => AsyncGenerator<FileRecord[]>
}

/** A merged cell. Rows count from 1, columns from 0. */
export interface Merge {
  top: number
  bottom: number
  left: number
  right: number
}

/** Returns a function for the records of one sheet, in their order: it gives each row of a merged cell that cell's text. */
export function mergeFiller(merges: readonly Merge[]): (record: FileRecord) => void {
  const starts = Map.groupBy(merges, ({ top }) => top)
  const open = new Map<number, { merge: Merge; text: string; isNumber: boolean }>()
  return (record) => {
    const { baris, cells } = record
    // a row with nothing of its own only makes the row above it higher
    if (open.size > 0 && cells.some((cell) => cell !== ''))
      for (const [left, { merge, text, isNumber }] of open) {
        if (merge.bottom < baris) open.delete(left)
        if (merge.bottom < baris || (cells[left] ?? '') !== '') continue
        putCell(record, left, text, isNumber)
        record.merged = added(record.merged, left)
      }
    for (const merge of starts.get(baris) ?? []) {
      const { left, right, bottom } = merge
      const text = cells[left] ?? ''
      if (text === '') continue
      if (right > left) record.spans = added(record.spans, [left, right])
      if (bottom > baris) open.set(left, { merge, text, isNumber: record.numbers?.includes(left) ?? false })
    }
  }
}

/** Writes a filled cell into its record. Throws LimitProblem. */
export function putCell(record: FileRecord, column: number, text: string, isNumber: boolean): void {
  const { baris, cells } = record
  if (column >= LIMITS.columns) checkLimit('columns', column + 1, { baris })
  if (text.length > LIMITS.cellCharacters)
    checkLimit('cellCharacters', text.length, { baris, kolom: column + 1 })
  while (cells.length < column) cells.push('')
  cells[column] = text
  if (isNumber) record.numbers = added(record.numbers, column)
}

export function strikeCell(record: FileRecord, column: number): void {
  record.struck = added(record.struck, column)
}

function added<T>(list: T[] | undefined, item: T): T[] {
  if (!list) return [item]
  list.push(item)
  return list
}

const BATCH = 1_000

/** Collects the sheets of a format that is not read as a stream, within the limits. Its methods throw LimitProblem. */
export class SheetCollector {
  readonly sheets: TableSheet[] = []
  #records: FileRecord[] = []
  #merges: Merge[] = []
  #hiddenColumns = new Set<number>()
  #cells = 0
  #characters = 0

  /** Rows come in their order. */
  add(record: FileRecord): void {
    const { baris, cells } = record
    if (cells.length === 0) return
    const characters = sumBy(cells, (cell) => cell.length)
    this.#cells += cells.length
    this.#characters += characters
    checkLimit('sheetRows', baris)
    checkLimit('rowCharacters', characters, { baris })
    checkLimit('workbookCells', this.#cells)
    checkLimit('workbookCharacters', this.#characters)
    this.#records.push(record)
  }

  merge(merge: Merge): void {
    if (merge.bottom > merge.top || merge.right > merge.left)
      checkLimit('mergedCells', this.#merges.push(merge))
  }

  hideColumns(first: number, count: number): void {
    for (let column = first; column < Math.min(first + count, LIMITS.columns); column += 1)
      this.#hiddenColumns.add(column)
  }

  endSheet(nama: string, isHidden: boolean): void {
    const records = this.#records
    const fill = mergeFiller(this.#merges)
    for (const record of records) {
      const before = record.cells.length
      fill(record)
      this.#cells += record.cells.length - before
      checkLimit('workbookCells', this.#cells)
    }
    const read = async function* () {
      // a caller may change what it gets
      for (let at = 0; at < records.length; at += BATCH)
        yield records.slice(at, at + BATCH).map((record) => ({ ...record, cells: [...record.cells] }))
    }
    checkLimit('sheets', this.sheets.push({ nama, isHidden, hiddenColumns: [...this.#hiddenColumns], read }))
    this.#records = []
    this.#merges = []
    this.#hiddenColumns = new Set()
  }
}
