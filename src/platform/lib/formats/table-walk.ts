import { sum } from '../sum.ts'
import type { FileRecord } from './csv-file.ts'
import { type Account, countRow } from './table-account.ts'
import { openTableFile, sourceOf, type TableFile } from './table-file.ts'
import { findHead, type Head, isBlankRecord, type NameOf, readFirstRecords } from './table-head.ts'
import type { TableSheet } from './table-sheet.ts'

type WalkedSheet<C extends string> = { sheet: TableSheet; batches: AsyncGenerator<FileRecord[]> } & (
  | { isRead: true; head: Head<C> }
  | { isRead: false; head: Head<C> | null }
)

/** `openTableFile` for bytes in memory, whose columns `nameOf` knows. */
export function openTable(bytes: Buffer, nameOf: NameOf<string>): Promise<TableFile> {
  return openTableFile(sourceOf(bytes), (cells) => cells.filter((cell) => nameOf(cell) !== '').length)
}

/**
 * Every sheet with its head, which names at least `least` columns. Visible sheets whose head `isWanted` are read: the caller counts their
 * records in the account. The others' records are counted here as they pass, so take all `batches` of a sheet before the next.
 */
export async function* walkSheets<C extends string>(
  { sheets }: TableFile,
  account: Account,
  wanted: { nameOf: NameOf<C>; least: number; isWanted(head: Head<C>): boolean },
): AsyncGenerator<WalkedSheet<C>> {
  for (const sheet of sheets) {
    const { nama, isHidden } = sheet
    const head = findHead(await readFirstRecords(sheet), wanted.nameOf, wanted.least)
    const isRead = head !== null && !isHidden && wanted.isWanted(head)
    const before = sum(Object.values(account.rows))
    yield isRead
      ? { sheet, head, isRead, batches: readFilled(sheet) }
      : { sheet, head, isRead, batches: countUnread(sheet, account) }
    account.sheets.push({ nama, rows: sum(Object.values(account.rows)) - before, isHidden, isRead })
  }
}

/** The records of a sheet that are not blank, in batches. */
export async function* readFilled(sheet: TableSheet): AsyncGenerator<FileRecord[]> {
  for await (const batch of sheet.read()) yield batch.filter((record) => !isBlankRecord(record))
}

async function* countUnread(sheet: TableSheet, account: Account): AsyncGenerator<FileRecord[]> {
  for await (const batch of readFilled(sheet)) {
    for (const record of batch) countRow(account, 'lembar_lain', record)
    yield batch
  }
}
