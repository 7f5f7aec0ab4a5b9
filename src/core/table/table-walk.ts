import { pace } from '../../platform/lib/memory/pace.ts'
import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { RowFate } from '../../platform/lib/formats/table/table-account.ts'
import {
  type Head,
  headingKey,
  isBlankRecord,
  type NameOf,
} from '../../platform/lib/formats/table/table-head.ts'
import { type RowKind, rowJudge } from '../../platform/lib/formats/table/table-rows.ts'
import { isSixteenDigits } from '../../platform/lib/fields/nik.ts'
import type { LaidSheet } from './table-layout.ts'
import type { RowTally } from './table-tally.ts'

/** Says what becomes of each record of a sheet. Call it for all, in their order. */
export type FateOf = (record: FileRecord) => RowFate | 'kosong'

/** What a door does with one sheet in one pass. */
export interface SheetWalk<R> {
  isRead: boolean
  fateOf: FateOf
  /** What each cell is read as, for the tally of what is left out. */
  names?: readonly string[]
  /** The file's column of each cell, where `fateOf` leaves them in the sheet's own order. */
  places?: readonly number[]
  /** Makes the door's row of a record of any fate, if it wants one. `baris` counts on through the sheets that are read. */
  take?: (record: FileRecord, fate: RowFate, baris: number) => R | null
  /** The sheet is left before this batch. */
  endsAt?: (batch: readonly FileRecord[]) => boolean
  end?: () => void
}

export const UNREAD_SHEET: SheetWalk<never> = {
  isRead: false,
  fateOf: (record) => (isBlankRecord(record) ? 'kosong' : 'lembar_lain'),
}

/** The fates of rows that are about somebody, and are not read. */
export const SET_ASIDE: readonly (RowFate | 'kosong')[] = [
  'bagian_lain',
  'tersembunyi',
  'dicoret',
  'disaring',
]

/** One pass over a file, at any door: its rows in batches, with every record that is not empty counted once. Throws as `laySheets`. */
export async function* walkTable<S extends LaidSheet, R>(
  sheets: readonly S[],
  tally: RowTally | undefined,
  open: (one: S) => SheetWalk<R> | Promise<SheetWalk<R>>,
): AsyncGenerator<R[]> {
  let last = 0
  for (const one of sheets) {
    const walk = await open(one)
    const { isRead, names, take, endsAt, end } = walk
    const fateOf = tally?.window?.watch(one, walk, last) ?? walk.fateOf
    const counted = { nama: one.sheet.nama, isHidden: one.sheet.isHidden, isRead, rows: 0, after: last }
    tally?.sheets.push(counted)
    for await (const batch of one.sheet.read()) {
      if (endsAt?.(batch)) break
      const rows: R[] = []
      for (const record of batch) {
        const pause = pace()
        if (pause) await pause
        const fate = fateOf(record)
        if (fate === 'kosong') continue
        if (isRead) last = counted.after + record.baris
        tally?.see(fate, record, counted, names)
        const row = take?.(record, fate, last)
        if (row) rows.push(row)
      }
      if (rows.length > 0) yield rows
    }
    end?.()
  }
}

/** What a door knows about the rows of a sheet. */
interface Following {
  /** Where each cell of a row of data goes, among `width` columns. Null: it stays. */
  places: readonly number[] | null
  width: number
  /** The kind of a record that the door knows by itself. */
  judge?(record: FileRecord): RowKind | null
  /** For the head of another table, the `places` that hold from there on. */
  findPlaces(cells: readonly string[]): Following['places'] | undefined
  /** Takes note of a title. True if the record can be nothing else. */
  takeTitle(record: FileRecord, kind: RowKind): boolean
  /** Whether a row of data is read, or why not. */
  sift(record: FileRecord): RowFate
}

/** Follows the heads and titles of a sheet, and puts the cells of its rows of data in their places. */
export function rowFollower(head: Head, door: Following): FateOf {
  const judge = rowJudge(head)
  let { places } = door
  const mayBeHead = ({ baris, cells }: FileRecord): boolean =>
    baris > head.last && head.last === head.baris && !cells.some((cell) => /\d/.test(cell))
  const kindOf = (record: FileRecord): RowKind => {
    const kind = judge(record)
    if (kind === 'kosong' || record.cells.some(isSixteenDigits)) return kind
    const other =
      (kind === 'isi' || kind === 'judul') && mayBeHead(record) ? door.findPlaces(record.cells) : undefined
    if (other === undefined) return door.takeTitle(record, kind) && kind === 'isi' ? 'judul' : kind
    places = other
    return 'judul'
  }
  return (record) => {
    const kind = door.judge?.(record) ?? kindOf(record)
    if (kind !== 'isi') return kind
    if (places) moveCells(record, places, door.width)
    return door.sift(record)
  }
}

/** For each heading of a later table, the column of `head` with the same heading or name; -1 for none. */
export function matchHead(
  { headings, names }: Head,
  cells: readonly string[],
  nameOf: NameOf<string>,
): number[] {
  const found: number[] = []
  const find = (among: readonly string[], text: string): number =>
    among.findIndex((one, at) => one === text && !found.includes(at))
  const keys = headings.map(headingKey)
  for (const cell of cells) {
    const same = find(keys, headingKey(cell))
    found.push(same < 0 && nameOf(cell) ? find(names, nameOf(cell)) : same)
  }
  return found
}

/** Cells without a place go behind the others. */
function moveCells(record: FileRecord, places: readonly number[], width: number): void {
  const { cells, numbers = [], struck } = record
  const placeOf = (n: number): number => (places[n] === -1 ? width + n : (places[n] ?? width + n))
  const length = Math.max(width, ...cells.map((cell, n) => (cell === '' ? 0 : placeOf(n) + 1)))
  record.cells = Array.from({ length }, () => '')
  for (const [n, cell] of cells.entries()) if (cell !== '') record.cells[placeOf(n)] = cell
  record.movedTo = places
  record.numbers = numbers.map(placeOf)
  if (struck) record.struck = struck.map(placeOf)
}
