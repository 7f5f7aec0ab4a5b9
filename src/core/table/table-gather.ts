import type { FieldFault } from '../../platform/lib/field-fault.ts'
import type { FileRecord } from '../../platform/lib/formats/csv-file.ts'
import { type Account, countRow, type RowFate } from '../../platform/lib/formats/table-account.ts'
import type { Head } from '../../platform/lib/formats/table-head.ts'
import { rowJudge } from '../../platform/lib/formats/table-rows.ts'
import { readFilled } from '../../platform/lib/formats/table-walk.ts'
import { sum } from '../../platform/lib/sum.ts'
import type { LeftOut } from '../../platform/lib/formats/table-reading.ts'
import type { TableSheet } from '../../platform/lib/formats/table-sheet.ts'
import { listColumns, namer } from './table-columns.ts'
import { lackingOn, namesOn, type Reading } from './table-reading.ts'
import { READ, sectionParameter, SKIP } from './table-sheets.ts'
import { isStruck, type SurveyedSheet } from './table-survey.ts'
import { splitJudge } from './table-splits.ts'
import { RowTally } from './table-tally.ts'

const MOST_NAMED = 20

/** `baris`: the row's number as a spreadsheet shows it. `lembar`: its sheet, '' when there is no doubt. */
export interface RowPlace {
  baris: number
  lembar: string
}

/** A row of data as it stands in the file. */
export interface FoundRow<C extends string> extends RowPlace {
  cells: Record<C, string>
  /** The columns that its sheet has, or that the sender gave for all rows. */
  given: readonly C[]
  /** The columns whose cell has the type number. */
  numbers?: C[]
  faults?: [column: C, galat: FieldFault][]
}

/** A sheet and its records. `head` has the columns as they were chosen; null: the sheet is not read. */
export interface WalkedSheet<C extends string> {
  one: SurveyedSheet<C>
  head: Head<C> | null
  /** What the sender gave for the columns that it lacks. */
  forAll: Partial<Record<C, string>>
  batches: AsyncGenerator<FileRecord[]>
}

/**
 * Every sheet in turn. The caller counts the records of those that are read; the others' are counted here as they pass, so take all
 * `batches` of a sheet before the next.
 */
export async function* walkSheets<C extends string>(
  reading: Reading<C>,
  account: Account,
): AsyncGenerator<WalkedSheet<C>> {
  for (const one of reading.survey.sheets) {
    const { sheet } = one
    const head =
      one.head && reading.sheets.includes(one) ? { ...one.head, names: namesOn(one, reading) } : null
    const forAll: Partial<Record<C, string>> = {}
    for (const column of head ? lackingOn(one, reading) : [])
      forAll[column] = reading.answers[`semua.${column}`] ?? ''
    const before = sum(Object.values(account.rows))
    yield { one, head, forAll, batches: head ? readFilled(sheet) : countUnread(one, account) }
    const rows = sum(Object.values(account.rows)) - before
    account.sheets.push({ nama: sheet.nama, rows, isHidden: sheet.isHidden, isRead: head !== null })
  }
}

async function* countUnread(
  { sheet }: SurveyedSheet<string>,
  account: Account,
): AsyncGenerator<FileRecord[]> {
  for await (const batch of readFilled(sheet)) {
    for (const record of batch) countRow(account, 'lembar_lain', record)
    yield batch
  }
}

/** Returns a function that says why the sender does not want a row of data on this sheet read, or null. */
export function setAsideJudge<C extends string>(
  one: SurveyedSheet<C>,
  reading: Reading<C>,
): (record: FileRecord) => RowFate | null {
  const { answers } = reading
  const isSplitOff = splitJudge(answers, namesOn(one, reading), one.places)
  const skipped = one.sections.filter(
    ({ baris }) => answers[sectionParameter(reading.survey, one, baris)] === SKIP,
  )
  return (record) => {
    if (skipped.some(({ baris, last }) => record.baris >= baris && record.baris <= last)) return 'bagian_lain'
    if (record.isHidden && answers['tersembunyi'] === SKIP) return 'tersembunyi'
    if (isStruck(record) && answers['dicoret'] !== READ) return 'dicoret'
    return isSplitOff(record.cells) ? 'disaring' : null
  }
}

/** For the sender's page. Of a sheet that is read as a stream, only the beginning counts. */
export async function findLeftOut(reading: Reading): Promise<LeftOut> {
  const tally = new RowTally()
  const nameCard = namer({ columns: ['no_kk'] })
  for (const one of reading.survey.sheets) {
    const names = namesOn(one, reading)
    const judge = one.head && reading.sheets.includes(one) ? rowJudge({ ...one.head, names }) : null
    const findSetAside = setAsideJudge(one, reading)
    // a card that the door does not read is no NIK that was missed
    const counted = names.map((name, n) => name || nameCard(one.head?.headings[n] ?? ''))
    for await (const batch of readFilled(one.sheet)) {
      for (const record of batch) {
        const kind = judge?.(record) ?? 'lembar_lain'
        if (kind !== 'kosong')
          tally.see((kind === 'isi' && findSetAside(record)) || kind, record, one.sheet.nama, counted)
      }
      if (one.isSample && (batch.at(-1)?.baris ?? 0) > (reading.wanted.sampleRows ?? Infinity)) break
    }
  }
  return tally.leftOut
}

/** Gives `visit` each row of data of the sheets that are read, and accounts for all others. Throws as `openTableFile`. */
export async function walkRows<C extends string>(
  reading: Reading<C>,
  account: Account,
  visit: (row: FoundRow<C>) => void,
): Promise<void> {
  for await (const walked of walkSheets(reading, account)) {
    const take = walked.head && rowTaker(walked, walked.head, reading, account)
    for await (const batch of walked.batches)
      if (take) for (const record of batch) take(record).forEach(visit)
  }
}

/** Returns a function that accounts for a record of this sheet, and returns it if it is data. */
function rowTaker<C extends string>(
  { one: surveyed, forAll }: WalkedSheet<C>,
  head: Head<C>,
  reading: Reading<C>,
  account: Account,
) {
  const { wanted } = reading
  const { sheet } = surveyed
  const findSetAside = setAsideJudge(surveyed, reading)
  const places = listColumns(wanted).map((column) => {
    const all = head.names.flatMap((name, n) => (name === column ? [n] : []))
    return { column, at: wanted.takesFirst?.includes(column) ? all.slice(0, 1) : all }
  })
  const blank = Object.fromEntries(places.map(({ column }) => [column, forAll[column] ?? '']))
  const present = places.filter(({ at }) => at.length > 0)
  const given = places.flatMap(({ column, at }) => (at.length > 0 || column in forAll ? column : []))
  const judge = rowJudge(head)
  const countCells = cellCounter(
    head,
    sheet,
    account,
    (n) => places.find(({ at }) => at[0] === n)?.column ?? '',
  )
  return (record: FileRecord): FoundRow<C>[] => {
    const judged = judge(record)
    const kind = (judged === 'isi' && findSetAside(record)) || judged
    countRow(account, kind === 'kosong' ? 'catatan' : kind, record)
    if ((kind === 'dicoret' || kind === 'disaring') && (account.rows[kind] ?? 0) <= MOST_NAMED)
      account.notes.push(
        `Baris ${record.baris}${sheet.nama && ` (${sheet.nama})`} ${kind}, dan tidak dibaca.`,
      )
    if (kind !== 'isi') return []
    const { baris, cells, isCut } = record
    countCells(cells)
    if (isCut)
      account.notes.push(
        `Baris ${baris}, yang terakhir, lebih pendek dari yang lain. Periksa apakah berkasnya utuh.`,
      )
    const row: FoundRow<C> = { baris, lembar: sheet.nama, cells: { ...blank } as Record<C, string>, given }
    for (const { column, at } of present) {
      const [first = -1, ...rivals] = at
      const text = forAll[column] ?? cells[first]?.trim() ?? ''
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

/** Returns a function that adds a row's filled cells to the columns of the account. */
function cellCounter(head: Head, sheet: TableSheet, account: Account, nameOf: (n: number) => string) {
  const entries: Account['columns'] = []
  const entryOf = (n: number) => {
    const sebagai = nameOf(n)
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
  return (cells: readonly string[]): void => {
    for (const [n, cell] of cells.entries()) if (cell.trim() !== '') (entries[n] ??= entryOf(n)).filled += 1
  }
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
