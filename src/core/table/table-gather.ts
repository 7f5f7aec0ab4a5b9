import type { FieldFault } from '../../platform/lib/fields/field-fault.ts'
import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import {
  type Account,
  countRow,
  type RowFate,
  createAccount,
} from '../../platform/lib/formats/table/table-account.ts'
import { type Head, placesOf } from '../../platform/lib/formats/table/table-head.ts'
import { readFilled } from '../../platform/lib/formats/table/table-walk.ts'
import { sum } from '../../platform/lib/sum.ts'
import type { LeftOut } from '../../platform/lib/formats/table/table-reading.ts'
import { say } from '../../platform/lib/language.ts'
import { readCell, readOptionalCell } from '../penduduk/cells/cell.ts'
import { listColumns, namer } from './table-columns.ts'
import { lackingOn, namesOn, type Reading } from './table-reading.ts'
import { READ, SKIP, AGREEING } from './table-sheets.ts'
import { isStruck, type SurveyedSheet } from './table-survey.ts'
import { NO_HEAD } from './table-layout.ts'
import { rowSifter } from './table-splits.ts'
import { RowTally } from './table-tally.ts'
import { sectionParameter } from './table-titles.ts'
import { type Section, sectionFollower } from './table-sections.ts'
import { wordReader } from './table-words.ts'

const MOST_NAMED = 20

/** `baris`: the row's number as a spreadsheet shows it. `lembar`: its sheet, '' when there is no doubt. */
export interface RowPlace {
  baris: number
  lembar: string
}

/** A row of data as it stands in the file. */
export interface FoundRow<C extends string> extends RowPlace {
  cells: Record<C, string>
  record: FileRecord
  head: Head<C>
  /** Has its sheet this column, or has the sender given it for all rows? */
  has(this: void, column: C): boolean
  faults: [column: C, galat: FieldFault][]
}

/** A sheet in one pass. `head` has the columns as they were chosen; null: the sheet is not read. */
export interface WalkedSheet<C extends string> {
  one: SurveyedSheet<C>
  head: Head<C> | null
  /** What the sender gave for the columns that it lacks. */
  forAll: Partial<Record<C, string>>
  /** What becomes of a record. Call it for all, in their order. */
  fateOf(this: void, record: FileRecord): RowFate
}

/** Every sheet in turn. The caller counts a sheet's records in the account before it takes the next. */
export function* walkSheets<C extends string>(
  reading: Reading<C>,
  account: Account = createAccount(reading.survey.file.format),
): Generator<WalkedSheet<C>> {
  for (const one of reading.survey.sheets) {
    const { sheet } = one
    const head =
      one.head && reading.sheets.includes(one) ? { ...one.head, names: namesOn(one, reading) } : null
    const forAll: Partial<Record<C, string>> = {}
    for (const column of head ? lackingOn(one, reading) : [])
      forAll[column] = reading.answers[`semua.${column}`] ?? ''
    const before = sum(Object.values(account.rows))
    const walked = { one, head, forAll }
    yield { ...walked, fateOf: head ? fateJudge(walked, reading, account.notes) : () => 'lembar_lain' }
    const rows = sum(Object.values(account.rows)) - before
    account.sheets.push({ nama: sheet.nama, rows, isHidden: sheet.isHidden, isRead: head !== null })
  }
}

/** The fates of rows that are about somebody, and are not read. */
export const SET_ASIDE: readonly RowFate[] = ['bagian_lain', 'tersembunyi', 'dicoret', 'disaring']

/** Returns a sheet's `fateOf`. `notes` gets a sentence for each title whose rows are left out. */
export function fateJudge<C extends string>(
  { one, forAll }: Pick<WalkedSheet<C>, 'one' | 'forAll'>,
  reading: Reading<C>,
  notes: string[] = [],
): (record: FileRecord) => RowFate {
  const { answers, wanted, survey } = reading
  const names = namesOn(one, reading)
  // with the survey's head, so that the sections are those that were asked about
  const follow = sectionFollower(one.head ?? NO_HEAD, one, wanted, names)
  const sift = rowSifter(
    answers,
    { readsHidden: answers['tersembunyi'] !== SKIP, isStruck },
    names,
    one.places,
  )
  const readWord = wordReader(answers)
  const isOut = (column: C | '' = '', cell = ''): boolean =>
    readOptionalCell(cell) !== '' && (wanted.isOut?.(column, readWord(column, readCell(cell))) ?? false)
  const areAllOut = listColumns(wanted).some((column) => isOut(column, forAll[column]))
  let noted: Section | undefined
  const isHeld = (section: Section, { cells }: FileRecord): boolean => {
    const parameter = sectionParameter(survey.sheets.indexOf(one), section.baris)
    const said = answers[parameter] || (section.isAgainst ? AGREEING : READ)
    const agrees = said === AGREEING && (areAllOut || cells.some((cell, n) => isOut(names[n], cell)))
    if (said === READ || agrees) return false
    if (section !== noted && section.rows > 0 && notes.length < MOST_NAMED) {
      notes.push(say('tabel.bagian.ditahan', { baris: section.baris, parameter }))
      noted = section
    }
    return true
  }
  return (record) => {
    const { kind, section } = follow(record)
    if (kind !== 'isi') return kind === 'kosong' ? 'catatan' : kind
    return section.text !== '' && isHeld(section, record) ? 'bagian_lain' : sift(record)
  }
}

/** For the sender's page. Of a sheet that is read as a stream, only the beginning counts. */
export async function findLeftOut(reading: Reading): Promise<LeftOut> {
  const tally = new RowTally()
  const nameCard = namer({ columns: ['no_kk'] })
  for (const { one, fateOf } of walkSheets(reading)) {
    // a card that the door does not read is no NIK that was missed
    const counted = namesOn(one, reading).map((name, n) => name || nameCard(one.head?.headings[n] ?? ''))
    for await (const batch of readFilled(one.sheet)) {
      for (const record of batch) tally.see(fateOf(record), record, one.sheet.nama, counted)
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
  for (const walked of walkSheets(reading, account)) {
    const { sheet } = walked.one
    const take = walked.head && rowTaker(walked, walked.head, reading, account)
    for await (const batch of readFilled(sheet))
      for (const record of batch) {
        const fate = walked.fateOf(record)
        countRow(account, fate, record)
        if (take && fate === 'isi') visit(take(record))
        if ((fate === 'dicoret' || fate === 'disaring') && (account.rows[fate] ?? 0) <= MOST_NAMED)
          account.notes.push(
            `Baris ${record.baris}${sheet.nama && ` (${sheet.nama})`} ${fate}, dan tidak dibaca.`,
          )
      }
  }
}

/** Accounts for the columns of a sheet, and returns a function that reads a row of data on it. */
function rowTaker<C extends string>(
  { one: surveyed, forAll }: WalkedSheet<C>,
  head: Head<C>,
  reading: Reading<C>,
  account: Account,
) {
  const { wanted } = reading
  const { sheet } = surveyed
  const places = listColumns(wanted).map((column) => {
    const all = placesOf(head, column)
    return { column, at: wanted.takesFirst?.includes(column) ? all.slice(0, 1) : all }
  })
  const blank = Object.fromEntries(places.map(({ column }) => [column, forAll[column] ?? '']))
  const present = places.flatMap(({ column, at: [first, ...rivals] }) =>
    first === undefined ? [] : { column, first, rivals },
  )
  const has = (column: C): boolean => head.names.includes(column) || column in forAll
  const nameOf = (n: number): string => `${head.headings[n] ?? ''} (kolom ke-${n + 1})`
  countColumns(surveyed, account, (n) => places.find(({ at }) => at[0] === n)?.column ?? '')
  return (record: FileRecord): FoundRow<C> => {
    const { baris, cells, isCut } = record
    if (isCut)
      account.notes.push(
        `Baris ${baris}, yang terakhir, lebih pendek dari yang lain. Periksa apakah berkasnya utuh.`,
      )
    const own = { ...blank } as Record<C, string>
    const faults: FoundRow<C>['faults'] = []
    for (const { column, first, rivals } of present) {
      own[column] = cells[first]?.trim() ?? ''
      const rival = rivals.find((n) => (cells[n]?.trim() ?? '') !== own[column])
      if (rival !== undefined)
        faults.push([column, { key: 'galat.kolom_ganda', tertulis: nameOf(first), maksud: nameOf(rival) }])
      if (account.format === 'csv' && isSplitNumber(cells, first, head))
        faults.push([column, 'galat.angka_terbelah'])
    }
    return { baris, lembar: sheet.nama, cells: own, record, head, has, faults }
  }
}

function countColumns(
  { head, sheet, places, tally }: SurveyedSheet,
  { columns }: Account,
  nameOf: (n: number) => string,
): void {
  for (const n of places.keys()) {
    const [sebagai, filled] = [nameOf(n), tally.columns[n]?.filled ?? 0]
    const judul = head?.headings[n] || `kolom ke-${n + 1}`
    const isHidden = sheet.hiddenColumns.includes(n)
    const same = columns.find(
      (one) => one.judul === judul && one.sebagai === sebagai && one.isHidden === isHidden,
    )
    if (same) same.filled += filled
    else if (head?.headings[n] || filled > 0) columns.push({ judul, sebagai, filled, isHidden })
  }
}

/** 8,450 without quotes, in the last column. */
function isSplitNumber(cells: readonly string[], at: number, { headings }: Head): boolean {
  return at === headings.length - 1 && /\d$/.test(cells[at] ?? '') && /^\d[\d.]*$/.test(cells[at + 1] ?? '')
}
