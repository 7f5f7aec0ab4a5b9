import type { FieldFault } from '../../platform/lib/field-fault.ts'
import { type Act, getFileStore } from '../../platform/audit/act.ts'
import type { Account } from '../../platform/lib/formats/table-account.ts'
import { CsvFault } from '../../platform/lib/formats/csv-splitter.ts'
import { explainFault } from '../../platform/lib/formats/table-fault.ts'
import { XlsxFault } from '../../platform/lib/formats/xlsx-fault.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { type CellKind, cellReader } from './table-cells.ts'
import { type Columns, gatherRows, type RowPlace } from './table-gather.ts'

const MOST_FAULTS = 50

/** A row's cells, without spaces around them, by the name of their column. */
export type TableRow<C extends string> = Readonly<Record<C, string>>
/** `at`: the row in error messages, `<field>.<row>`; with several sheets `<field>.@<sheet>.<row>`. */
export type ReadRow<C extends string> = TableRow<C> & RowPlace & { at: string }
/** Says what is wrong with a cell. */
export type Fault<C extends string> = (column: C, galat: FieldFault) => void

interface Wanted<C extends string> extends Columns<C> {
  /** The form's field with the table. */
  field: string
  /** These cells come to `check` in one spelling, if they can be read. */
  kinds?: Partial<Record<NoInfer<C>, CellKind>>
  /** The error for a file without the columns: a key of the officers' words. */
  missing: string
  check(row: TableRow<C>, fault: Fault<C>): void
}

/**
 * Reads an uploaded table in any format that `openTableFile` knows: the rows of all visible sheets that have the columns, and the account
 * of everything else. With one error nothing is returned: Problem masukan.tidak_sah names each as `<field>.<row>.<column>`; the first
 * row is 0, as in every list.
 */
export async function readTable<C extends string>(
  table: string | Buffer,
  wanted: Wanted<C>,
): Promise<{ rows: ReadRow<C>[]; account: Account }> {
  const { field, kinds = {}, missing } = wanted
  const bytes = typeof table === 'string' ? Buffer.from(table) : table
  const { found, account } = await gatherRows(bytes, wanted).catch((error: unknown) => {
    if (error instanceof CsvFault && (error.fault === 'quote_open' || error.fault === 'cut'))
      throw wrongTable(field, [[`${field}.${error.baris - 1}`, 'galat.kutip']])
    const galat = galatOfFile(error)
    throw galat ? wrongTable(field, [[field, galat]]) : error
  })
  const readSheets = account.sheets.filter(({ isRead }) => isRead).length
  if (readSheets === 0) throw wrongTable(field, [[field, missing]])
  const readCells = cellReader(found, kinds, account)
  const faults = new Map<string, FieldFault>()
  const rows: ReadRow<C>[] = []
  for (const one of found) {
    const { baris } = one
    const lembar = readSheets > 1 ? one.lembar : ''
    const at = [field, ...(lembar === '' ? [] : [`@${lembar.replaceAll('.', ' ')}`]), baris - 1].join('.')
    const row = readCells(one)
    wanted.check(row, (column, galat) => faults.set(`${at}.${column}`, galat))
    // the cause says more than the check of its effect
    for (const [column, galat] of one.faults ?? []) faults.set(`${at}.${column}`, galat)
    if (faults.size >= MOST_FAULTS) break
    rows.push({ ...row, at, baris, lembar })
  }
  if (faults.size > 0) throw wrongTable(field, [...faults])
  return { rows, account }
}

export const STORED_NAME = /^[0-9a-f]{64}$/

/** The bytes of a `TableField`. Problem masukan.tidak_sah for the name of a file that was never uploaded. */
export async function openSentTable(act: Act, field: string, sent: string): Promise<Buffer> {
  if (!STORED_NAME.test(sent)) return Buffer.from(sent)
  const bytes = await getFileStore(act).get(sent)
  if (!bytes) throw wrongTable(field, [[field, 'galat.belum_diunggah']])
  return bytes
}

/** Why a file can't be read, as the error of its field; null for an error that is a bug. */
export function galatOfFile(error: unknown): FieldFault | null {
  if (error instanceof XlsxFault) return `galat.xlsx_${error.fault}`
  const refusal = explainFault(error)
  if (!refusal) return null
  const place = error instanceof CsvFault ? `Baris ${error.baris}: ` : ''
  return { key: 'galat.berkas_ditolak', tertulis: `${place}${refusal.pesan} ${refusal.langkah}` }
}

/** The errors of an uploaded table. Nothing was stored. */
export function wrongTable(field: string, faults: readonly (readonly [string, FieldFault])[]): Problem {
  return new Problem('masukan.tidak_sah', {}, undefined, {
    [field]: 'galat.tabel',
    ...Object.fromEntries(faults),
  })
}
