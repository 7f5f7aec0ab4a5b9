import type { FileRecord } from '../csv/csv-file.ts'
import { openTableFile, sourceOf, type TableFile } from './table-file.ts'
import { isBlankRecord, type NameOf } from './table-head.ts'
import type { TableSheet } from './table-sheet.ts'

/** `openTableFile` for bytes in memory, whose columns `nameOf` knows. */
export function openTable(bytes: Buffer, nameOf: NameOf<string>): Promise<TableFile> {
  return openTableFile(sourceOf(bytes), namedCounter(nameOf))
}

export function namedCounter(nameOf: NameOf<string>): (cells: readonly string[]) => number {
  return (cells) => cells.filter((cell) => nameOf(cell) !== '').length
}

/** The records of a sheet that are not blank, in batches. */
export async function* readFilled(sheet: TableSheet): AsyncGenerator<FileRecord[]> {
  for await (const batch of sheet.read()) yield batch.filter((record) => !isBlankRecord(record))
}
