import { readCodeCell } from '../../platform/lib/formats/table/cell-values.ts'
import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import { findHead, HEAD_WITHIN, type Head, type NameOf } from '../../platform/lib/formats/table/table-head.ts'
import type { TableSheet } from '../../platform/lib/formats/table/table-sheet.ts'
import { isSixteenDigits } from '../../platform/lib/fields/nik.ts'
import { readCell } from '../penduduk/cells/cell.ts'

/** Where things stand on a sheet, at any door. */
export interface LaidSheet<C extends string = string> {
  sheet: TableSheet
  /** Its first records that are not empty. */
  sample: readonly FileRecord[]
  /** Null for a sheet without a list. */
  head: Head<C> | null
  /** For each of its columns, the column of the file. */
  places: readonly number[]
}

/** So many records of a sheet show how it is laid out. */
export const SAMPLE = 1_000
export const NO_HEAD: Head<never> = { baris: 0, last: 0, headings: [], names: [] }
/** A title may have two texts too. */
export const LEAST_WIDTH = 3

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

/** Columns of several sheets are one if they have the same `key`, or else the same `name`. */
export interface FileColumn<C extends string = string> {
  heading: string
  key: string
  name: C | ''
}

/** Finds each column of a sheet among the `columns` of the sheets before it, or adds it there. */
export function placeColumns<C extends string>(
  own: readonly FileColumn<C>[],
  columns: FileColumn<C>[],
): number[] {
  const places = own.map(() => -1)
  for (const by of ['key', 'name'] as const)
    for (const [n, one] of own.entries())
      if (places[n] === -1 && (by === 'key' || one.name !== ''))
        places[n] = columns.findIndex((other, at) => one[by] === other[by] && !places.includes(at))
  for (const [n, one] of own.entries()) if (places[n] === -1) places[n] = columns.push(one) - 1
  return places
}
