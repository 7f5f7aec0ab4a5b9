import { readCodeCell } from '../../platform/lib/formats/table/cell-values.ts'
import type { FileRecord, FileSource } from '../../platform/lib/formats/csv/csv-file.ts'
import {
  findHead,
  HEAD_WITHIN,
  type Head,
  type NameOf,
  headingKey,
  readFirstRecords,
} from '../../platform/lib/formats/table/table-head.ts'
import type { TableSheet } from '../../platform/lib/formats/table/table-sheet.ts'
import { isSixteenDigits } from '../../platform/lib/fields/nik.ts'
import {
  openTableFile,
  readWorkbookBytes,
  sourceOf,
  type TableFile,
} from '../../platform/lib/formats/table/table-file.ts'
import { readCell } from '../penduduk/cells/cell.ts'
import { keepWorkbook } from './keep-workbook.ts'

/** Where things stand in a file. Its columns are those of all its lists together: `kolom.0` is the first. */
export interface Layout<C extends string = string, S = LaidSheet<C>> {
  format: TableFile['format']
  sheets: readonly S[]
  headings: readonly string[]
  /** What each heading names; two may name the same. */
  names: readonly (C | '')[]
}

export interface LaidSheet<C extends string = string> {
  sheet: TableSheet
  /** Its first records that are not empty. */
  sample: readonly FileRecord[]
  /** Null for a sheet without a list. */
  head: Head<C> | null
  /** For each of its columns, the column of the file. */
  places: readonly number[]
}

export type Sampled = Pick<LaidSheet, 'sheet' | 'sample'>

/** Gives the sheets that are read in place of one of `all`; null when it stays as it is. */
export type Reshaper = (one: Sampled, all: readonly Sampled[]) => TableSheet | TableSheet[] | null

type Change = (record: FileRecord) => FileRecord

/** How a door finds its lists. */
interface Laying<C extends string> {
  nameOf: NameOf<C>
  findHead(sample: readonly FileRecord[]): Head<C> | null
  reshapers?: readonly Reshaper[]
  isBlank?: (record: FileRecord) => boolean
  /** As for `openTableFile`. */
  isTablesOnly?: boolean
  /** No sheet is opened but the first visible one. */
  isFirstOnly?: boolean
}

/** So many records of a sheet show how it is laid out. */
export const SAMPLE = 1_000
export const NO_HEAD: Head<never> = { baris: 0, last: 0, headings: [], names: [] }
/** A title may have two texts too. */
export const LEAST_WIDTH = 3

/** Opens a file at any door, and finds the head of each sheet. Throws what `explainFault` explains. */
export async function laySheets<C extends string>(
  source: FileSource,
  door: Laying<C>,
): Promise<Pick<Layout<C>, 'format' | 'sheets'>> {
  const countKnown = (cells: readonly string[]): number => cells.filter((cell) => door.nameOf(cell)).length
  const bytes = await readWorkbookBytes(source)
  const { format, sheets } = bytes
    ? await keepWorkbook(bytes, () => openTableFile(sourceOf(bytes), countKnown))
    : await openTableFile(source, countKnown, door.isTablesOnly)
  const lay = (some: readonly TableSheet[]): Promise<LaidSheet<C>[]> =>
    Array.fromAsync(some, async (sheet) => {
      const sample = await readFirstRecords(sheet, SAMPLE, door.isBlank)
      return { sheet, sample, head: door.findHead(sample), places: [] }
    })
  const first = sheets.find(({ isHidden }) => !isHidden) ?? sheets[0]
  let laid = await lay(door.isFirstOnly && first ? [first] : sheets)
  for (const reshape of door.reshapers ?? []) {
    const all = laid
    laid = []
    for (const one of all) {
      const others = reshape(one, all)
      laid.push(...(others ? await lay([others].flat()) : [one]))
    }
  }
  return { format, sheets: laid }
}

/** The sheet with each of its records changed. `begin` is called once for each pass. */
export function mapRecords(sheet: TableSheet, begin: () => Change | Promise<Change>): TableSheet {
  async function* read(): AsyncGenerator<FileRecord[]> {
    const change = await begin()
    for await (const batch of sheet.read()) yield batch.map(change)
  }
  return { ...sheet, read }
}

/** A NIK or the number of a card. */
export function isNumber(cell = ''): boolean {
  return isSixteenDigits(readCodeCell(readCell(cell)))
}

/** The head of a sheet on which too few headings are known. A list that begins with a person gets empty headings. */
export function guessHead<C extends string>(
  records: readonly FileRecord[],
  nameOf: NameOf<C>,
): Head<C> | null {
  const widthOf = ({ cells }: FileRecord): number => cells.filter((cell) => /\p{L}/u.test(cell)).length
  const first = records.slice(0, HEAD_WITHIN)
  const person = first.find(({ cells }) => cells.some(isNumber))
  const least = (person?.cells.filter((cell) => cell.trim() !== '').length ?? 1) / 2
  const above = first.filter((one) => one.baris < (person?.baris ?? Infinity) && widthOf(one) >= least)
  const widest = Math.max(...above.map(widthOf))
  const wide = above.filter((one) => widthOf(one) * 4 >= widest * 3)
  // the first of them, because people without a number may follow it
  const row = person && widest < LEAST_WIDTH ? wide.at(-1) : wide[0]
  const known = findHead(records, nameOf, 1)
  const isPlaced =
    known && (!row || widest < LEAST_WIDTH || known.last === row.baris || known.baris === row.baris)
  if (isPlaced && (!row || known.headings.filter(Boolean).length >= least)) return known
  if (row) return headAt(records, row.baris, nameOf)
  return person ? headAt([person], person.baris - 1, nameOf) : null
}

/** One row as the head. */
export function headAt<C extends string>(
  records: readonly FileRecord[],
  baris: number,
  nameOf: NameOf<C>,
): Head<C> {
  const row = records.find((one) => one.baris >= baris)
  const headings = row?.cells.map((cell) => (row.baris === baris ? cell : '')) ?? []
  return { baris, last: baris, headings, names: headings.map(nameOf) }
}

/**
 * Numbers the columns of a file in the order of `sheets`, and sets their `places`. Columns with the same heading are one; `byName`, also
 * those that name the same. Programs answer by these numbers, so a door keeps its way.
 */
export function numberColumns<C extends string, S extends LaidSheet<C>>(
  sheets: readonly (S & LaidSheet<C>)[],
  { widthOf, byName }: { widthOf: (one: S) => number; byName: boolean },
): Pick<Layout<C>, 'headings' | 'names'> {
  const columns: { heading: string; key: string; name: C | '' }[] = []
  for (const one of sheets) {
    if (!one.head) continue
    const { headings, names } = one.head
    const own: typeof columns = Array.from({ length: Math.max(headings.length, widthOf(one)) }, (_, n) => {
      const heading = headings[n] ?? ''
      return { heading, key: headingKey(heading) || (byName ? '' : `#${n}`), name: names[n] ?? '' }
    })
    const places = own.map(() => -1)
    for (const by of ['key', 'name'] as const)
      for (const [n, column] of own.entries())
        if (places[n] === -1 && (by === 'key' || (byName && column.name !== '')))
          places[n] = columns.findIndex((other, at) => column[by] === other[by] && !places.includes(at))
    for (const [n, column] of own.entries()) if (places[n] === -1) places[n] = columns.push(column) - 1
    one.places = places
  }
  return { headings: columns.map(({ heading }) => heading), names: columns.map(({ name }) => name) }
}
