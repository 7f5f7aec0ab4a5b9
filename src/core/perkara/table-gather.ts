import type { FieldFault } from '../../platform/lib/field-fault.ts'
import type { FileRecord } from '../../platform/lib/formats/csv-file.ts'
import { type Account, countRow, createAccount } from '../../platform/lib/formats/table-account.ts'
import { type Head, headingKey } from '../../platform/lib/formats/table-head.ts'
import { rowJudge } from '../../platform/lib/formats/table-rows.ts'
import type { TableSheet } from '../../platform/lib/formats/table-sheet.ts'
import { openTable, walkSheets } from '../../platform/lib/formats/table-walk.ts'
import { checkLimit } from '../../platform/lib/limits.ts'

/** The columns of a kind of table, in any order. */
export interface Columns<C extends string> {
  columns: readonly C[]
  /** Columns that may be missing; their cells are then ''. */
  others?: readonly C[]
  /** Other headings for a column, as `headingKey` writes them, with spaces between them. */
  headings?: Partial<Record<NoInfer<C>, string>>
  /** Of several columns with this meaning the first is read, because they say the same in different ways: a code and a name. */
  takesFirst?: NoInfer<C>
}

/** `baris`: the row's number as a spreadsheet shows it. `lembar`: its sheet, '' when there is no doubt. */
export interface RowPlace {
  baris: number
  lembar: string
}

/** A row of data as it stands in the file. */
export interface FoundRow<C extends string> extends RowPlace {
  cells: Record<C, string>
  /** The columns whose cell has the type number. */
  numbers?: C[]
  faults?: [column: C, galat: FieldFault][]
}

/** How offices head the columns that many tables have. */
const HEADINGS: Readonly<Record<string, string>> = {
  nik: 'nonik nomornik nikktp noktp nomorktp nikpenerima nikpm nikkpm nikpeserta nikpenduduk nomorindukkependudukan noindukkependudukan',
  no_kk: 'nomorkk nomerkk nokartukeluarga nomorkartukeluarga nkk',
}

/** Collects the rows of data of all visible sheets that have the columns, and accounts for all others. Throws as `openTableFile`. */
export async function gatherRows<C extends string>(
  bytes: Buffer,
  wanted: Columns<C>,
): Promise<{ found: FoundRow<C>[]; account: Account }> {
  const nameOf = namer(wanted)
  const file = await openTable(bytes, nameOf)
  const account = createAccount(file.format)
  const found: FoundRow<C>[] = []
  const isWanted = ({ names }: Head<C>) => wanted.columns.every((column) => names.includes(column))
  let total = 0
  for await (const one of walkSheets(file, account, { nameOf, least: wanted.columns.length, isWanted })) {
    const take = one.isRead ? rowTaker(one.sheet, one.head, wanted, account) : null
    for await (const batch of one.batches) {
      total += batch.length
      checkLimit('formRows', total)
      if (take) for (const record of batch) found.push(...take(record))
    }
  }
  return { found, account }
}

function namer<C extends string>({
  columns,
  others = [],
  headings,
}: Columns<C>): (heading: string) => C | '' {
  const known = new Map<string, C>()
  for (const column of [...columns, ...others])
    for (const key of `${headingKey(column)} ${HEADINGS[column] ?? ''} ${headings?.[column] ?? ''}`.split(
      ' ',
    ))
      if (key !== '') known.set(key, column)
  return (heading) => known.get(headingKey(heading)) ?? ''
}

/** Returns a function that accounts for a record of this sheet, and returns it if it is data. */
function rowTaker<C extends string>(sheet: TableSheet, head: Head<C>, wanted: Columns<C>, account: Account) {
  const { columns, others = [] } = wanted
  const places = [...columns, ...others].map((column) => ({ column, at: placesOf(column, head, wanted) }))
  const judge = rowJudge(head)
  const entries: Account['columns'] = []
  const entryOf = (n: number) => {
    const sebagai = places.find(({ at }) => at[0] === n)?.column ?? ''
    const judul = head.headings[n] || `kolom ke-${n + 1}`
    const isHidden = sheet.hiddenColumns.includes(n)
    const same = account.columns.find(
      (one) => one.judul === judul && one.sebagai === sebagai && one.isHidden === isHidden,
    )
    const entry = same ?? { judul, sebagai, filled: 0, isHidden }
    if (!same) account.columns.push(entry)
    return entry
  }
  for (const [n, heading] of head.headings.entries()) if (heading !== '') entries[n] = entryOf(n)
  return (record: FileRecord): FoundRow<C>[] => {
    const kind = judge(record)
    countRow(account, kind === 'kosong' ? 'catatan' : kind, record)
    if (kind !== 'isi') return []
    const { baris, cells, isCut } = record
    for (const [n, cell] of cells.entries()) if (cell.trim() !== '') (entries[n] ??= entryOf(n)).filled += 1
    if (isCut)
      account.notes.push(
        `Baris ${baris}, yang terakhir, lebih pendek dari yang lain. Periksa apakah berkasnya utuh.`,
      )
    const row: FoundRow<C> = { baris, lembar: sheet.nama, cells: {} as Record<C, string> }
    for (const { column, at } of places) {
      const [first = -1, ...rivals] = at
      const text = cells[first]?.trim() ?? ''
      row.cells[column] = text
      if (record.numbers?.includes(first)) row.numbers = [...(row.numbers ?? []), column]
      const rival = rivals.find((n) => (cells[n]?.trim() ?? '') !== text)
      if (rival !== undefined)
        addFault(row, column, {
          key: 'galat.kolom_ganda',
          tertulis: tellHeading(head, first),
          maksud: tellHeading(head, rival),
        })
      if (account.format === 'csv' && isSplitNumber(cells, first, head))
        addFault(row, column, 'galat.angka_terbelah')
    }
    return [row]
  }
}

/** The columns that may be this one; they must agree. One with our own name needs no other. */
function placesOf<C extends string>(
  column: C,
  { names, headings }: Head<C>,
  { takesFirst }: Columns<C>,
): number[] {
  const all = names.flatMap((name, n) => (name === column ? [n] : []))
  if (column === takesFirst) return all.slice(0, 1)
  const own = all.filter((n) => headingKey(headings[n] ?? '') === headingKey(column))
  return own.length > 0 ? own : all
}

/** 8,450 without quotes, in the last column. */
function isSplitNumber(cells: readonly string[], at: number, { headings }: Head): boolean {
  return at === headings.length - 1 && /\d$/.test(cells[at] ?? '') && /^\d[\d.]*$/.test(cells[at + 1] ?? '')
}

function tellHeading({ headings }: Head, n: number): string {
  return `${headings[n] ?? ''} (kolom ke-${n + 1})`
}

export function addFault<C extends string>(row: FoundRow<C>, column: C, galat: FieldFault): void {
  row.faults = [...(row.faults ?? []), [column, galat]]
}
