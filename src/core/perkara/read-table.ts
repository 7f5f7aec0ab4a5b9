import { detectEncoding, type FileRecord, readCsv } from '../../platform/lib/formats/csv-file.ts'
import { CsvFault } from '../../platform/lib/formats/csv-splitter.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { readXlsx } from '../../platform/lib/formats/xlsx.ts'
import { XlsxFault } from '../../platform/lib/formats/xlsx-fault.ts'

const MOST_FAULTS = 50

/** A row's cells, without spaces around them, by the name of their column. */
export type TableRow<C extends string> = Readonly<Record<C, string>>
/** `at`: the row in error messages, `<field>.<row>`. */
export type ReadRow<C extends string> = TableRow<C> & { at: string }
/** Says what is wrong with a cell: a key of the officers' words. */
export type Fault<C extends string> = (column: C, galat: string) => void

interface Wanted<C extends string> {
  /** The form's field with the table. */
  field: string
  columns: readonly C[]
  /** Columns that may be missing; their cells are then ''. */
  others?: readonly C[]
  /** The column that a heading means; without it, the heading in small letters. */
  nameOf?: (heading: string) => string
  /** The error for a file without these columns: a key of the officers' words. */
  missing: string
  check(row: TableRow<C>, fault: Fault<C>): void
}

/**
 * Reads an uploaded table, the text of a CSV or the bytes of a CSV or .xlsx, that has at least these columns, in any order. With one
 * error nothing is returned: Problem masukan.tidak_sah names each as `<field>.<row>.<column>`; the first row is 0, as in every list.
 */
export async function readTable<C extends string>(
  table: string | Buffer,
  { field, columns, others = [], nameOf = lower, missing, check }: Wanted<C>,
): Promise<ReadRow<C>[]> {
  const all = [...columns, ...others]
  const find = (cells: readonly string[]) => {
    const names = cells.map((cell) => nameOf(cell.trim()))
    return columns.every((column) => names.includes(column))
      ? all.map((column) => names.indexOf(column))
      : undefined
  }
  const faults: [string, string][] = []
  const rows: ReadRow<C>[] = []
  let places: readonly number[] | undefined
  for await (const { baris, cells } of readRows(table, field, find)) {
    if (!places) {
      places = find(cells)
      if (!places) throw wrongTable(field, [[field, missing]])
      continue
    }
    const found = places
    const row = Object.fromEntries(
      all.map((column, n) => [column, cells[found[n] ?? -1]?.trim() ?? '']),
    ) as Record<C, string>
    const at = `${field}.${baris - 1}`
    check(row, (column, galat) => faults.push([`${at}.${column}`, galat]))
    if (faults.length >= MOST_FAULTS) break
    rows.push({ ...row, at })
  }
  if (faults.length > 0) throw wrongTable(field, faults)
  return rows
}

const lower = (heading: string) => heading.toLowerCase()

/** Where the columns stand, if this row has their names. */
type FindColumns = (cells: readonly string[]) => readonly number[] | undefined

/** The rows that are not empty. */
async function* readRows(
  table: string | Buffer,
  field: string,
  find: FindColumns,
): AsyncGenerator<FileRecord> {
  try {
    for await (const records of await openTable(Buffer.from(table), find))
      yield* records.filter(({ cells }) => cells.some((cell) => cell.trim() !== ''))
  } catch (error) {
    if (error instanceof CsvFault) throw wrongTable(field, [[`${field}.${error.baris - 1}`, 'galat.kutip']])
    throw error instanceof XlsxFault ? wrongTable(field, [[field, `galat.xlsx_${error.fault}`]]) : error
  }
}

const XLSX = Buffer.from('PK\x03\x04', 'latin1')

async function openTable(bytes: Buffer, find: FindColumns): Promise<AsyncGenerator<FileRecord[]>> {
  const source = async function* () {
    yield bytes
  }
  if (bytes.subarray(0, XLSX.length).equals(XLSX)) return readXlsx(source)
  return readCsv(source, await detectEncoding(source), (cells) => (find(cells) ? 1 : 0))
}

/** The errors of an uploaded table. Nothing was stored. */
export function wrongTable(field: string, faults: readonly (readonly [string, string])[]): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, {
    [field]: 'galat.tabel',
    ...Object.fromEntries(faults),
  })
}
