import type { FieldFault } from '../../platform/lib/fields/field-fault.ts'
import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { Account, RowFate } from '../../platform/lib/formats/table/table-account.ts'
import { type Head, placesOf } from '../../platform/lib/formats/table/table-head.ts'
import type { LeftOut } from '../../platform/lib/formats/table/table-reading.ts'
import { say } from '../../platform/lib/language.ts'
import { readCell, readOptionalCell } from '../penduduk/cells/cell.ts'
import { listColumns, namer } from './table-columns.ts'
import { lackingOn, namesOn, type Reading } from './table-reading.ts'
import { READ, SKIP, AGREEING } from './table-sheets.ts'
import { isStruck, type SurveyedSheet } from './table-survey.ts'
import { rowSifter } from './table-splits.ts'
import { RowTally } from './table-tally.ts'
import { sectionParameter } from './table-titles.ts'
import { type Section, sectionFollower } from './table-sections.ts'
import { wordReader } from './table-words.ts'
import { type FateOf, type SheetWalk, UNREAD_SHEET, walkTable } from './table-walk.ts'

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

/** A sheet that is read, in one pass. `head` has the columns as they were chosen. */
export interface OpenedSheet<C extends string> extends SheetWalk<never> {
  head: Head<C>
  /** What the sender gave for the columns that it lacks. */
  forAll: Partial<Record<C, string>>
}

/** Null for a sheet that is not read. `notes` gets a sentence for each title whose rows are left out. */
export function openSheet<C extends string>(
  one: SurveyedSheet<C>,
  reading: Reading<C>,
  notes: string[] = [],
): OpenedSheet<C> | null {
  if (!one.head || !reading.sheets.includes(one)) return null
  const head = { ...one.head, names: namesOn(one, reading) }
  const forAll: Partial<Record<C, string>> = {}
  for (const column of lackingOn(one, reading)) forAll[column] = reading.answers[`semua.${column}`] ?? ''
  return { isRead: true, head, forAll, fateOf: fateJudge(one, reading, forAll, notes) }
}

export function fateJudge<C extends string>(
  one: SurveyedSheet<C>,
  reading: Reading<C>,
  forAll: Partial<Record<C, string>> = {},
  notes: string[] = [],
): FateOf {
  const { answers, wanted, survey } = reading
  const names = namesOn(one, reading)
  const marks = { readsHidden: answers['tersembunyi'] !== SKIP, isStruck }
  const sift = rowSifter(answers, marks, names, one.places)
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
  return sectionFollower(one, wanted, names, (record, section) =>
    section.text !== '' && isHeld(section, record) ? 'bagian_lain' : sift(record),
  )
}

/** For the sender's page. Of a sheet that is read as a stream, only the beginning counts. */
export async function findLeftOut(reading: Reading): Promise<LeftOut> {
  const tally = new RowTally()
  const nameCard = namer({ columns: ['no_kk'] })
  const { sampleRows = Infinity } = reading.wanted
  const pass = walkTable(reading.survey.sheets, tally, (one) => ({
    ...(openSheet(one, reading) ?? UNREAD_SHEET),
    // a card that the door does not read is no NIK that was missed
    names: namesOn(one, reading).map((name, n) => name || nameCard(one.head?.headings[n] ?? '')),
    endsAt: () => one.tally.isSample && (tally.sheets.at(-1)?.rows ?? 0) > sampleRows,
  }))
  await Array.fromAsync(pass)
  return tally.leftOut
}

/** Gives `visit` each row of data of the sheets that are read, and accounts for all others. Throws as `laySheets`. */
export async function walkRows<C extends string>(
  reading: Reading<C>,
  notes: string[],
  visit: (row: FoundRow<C>) => void,
): Promise<Account> {
  const tally = new RowTally()
  const pass = walkTable(reading.survey.sheets, tally, (one): SheetWalk<never> => {
    const opened = openSheet(one, reading, notes)
    if (!opened) return UNREAD_SHEET
    const { nama } = one.sheet
    const readRow = rowReader(opened, nama, reading)
    const take = (record: FileRecord, fate: RowFate): null => {
      const { baris, isCut } = record
      if (fate === 'isi' && isCut)
        notes.push(
          `Baris ${baris}, yang terakhir, lebih pendek dari yang lain. Periksa apakah berkasnya utuh.`,
        )
      if ((fate === 'dicoret' || fate === 'disaring') && (tally.rows[fate] ?? 0) <= MOST_NAMED)
        notes.push(`Baris ${baris}${nama && ` (${nama})`} ${fate}, dan tidak dibaca.`)
      if (fate === 'isi') visit(readRow(record))
      return null
    }
    return { ...opened, take }
  })
  await Array.fromAsync(pass)
  return tally.toAccount(reading.survey, accountColumns(reading), notes)
}

function rowReader<C extends string>(
  { head, forAll }: OpenedSheet<C>,
  lembar: string,
  { wanted, survey }: Reading<C>,
): (record: FileRecord) => FoundRow<C> {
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
  return (record) => {
    const { baris, cells } = record
    const own = { ...blank } as Record<C, string>
    const faults: FoundRow<C>['faults'] = []
    for (const { column, first, rivals } of present) {
      own[column] = cells[first]?.trim() ?? ''
      const rival = rivals.find((n) => (cells[n]?.trim() ?? '') !== own[column])
      if (rival !== undefined)
        faults.push([column, { key: 'galat.kolom_ganda', tertulis: nameOf(first), maksud: nameOf(rival) }])
      if (survey.format === 'csv' && isSplitNumber(cells, first, head))
        faults.push([column, 'galat.angka_terbelah'])
    }
    return { baris, lembar, cells: own, record, head, has, faults }
  }
}

/** Of several columns with one meaning on a sheet, the first is read. */
function accountColumns(reading: Reading): Account['columns'] {
  const read = reading.sheets.flatMap((one) => {
    const names = namesOn(one, reading)
    return names.map((name) => one.places[names.indexOf(name)])
  })
  return reading.columns
    .filter(({ judul, filled }) => judul !== '' || filled > 0)
    .map(({ judul, place, sebagai, filled, isHidden }) => {
      const n = reading.sheets.find(({ places }) => places.includes(place))?.places.indexOf(place) ?? place
      return {
        judul: judul || `kolom ke-${n + 1}`,
        sebagai: read.includes(place) ? sebagai : '',
        filled,
        isHidden,
      }
    })
}

/** 8,450 without quotes, in the last column. */
function isSplitNumber(cells: readonly string[], at: number, { headings }: Head): boolean {
  return at === headings.length - 1 && /\d$/.test(cells[at] ?? '') && /^\d[\d.]*$/.test(cells[at + 1] ?? '')
}
