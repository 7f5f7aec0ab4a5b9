import type { FieldFault } from '../../platform/lib/fields/field-fault.ts'
import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { Account, RowFate } from '../../platform/lib/formats/table/table-account.ts'
import { type Head, placesOf } from '../../platform/lib/formats/table/table-head.ts'
import { readOptionalCell } from '../penduduk/cells/cell.ts'
import { listColumns, UNREAD } from './table-columns.ts'
import { lackingOn, listOptionalLacking, namesOn, type Reading } from './table-reading.ts'
import { findReplaced, notingReplacer, type Replaced } from './table-replace.ts'
import { fateJudge, MOST_NAMED, type NotedRecord } from './table-fates.ts'
import { BLANK } from './table-sheets.ts'
import type { SurveyedSheet } from './table-survey.ts'
import { RowTally } from './table-tally.ts'
import { type FateOf, type SheetWalk, UNREAD_SHEET, walkTable } from './table-walk.ts'
import { createRowChecks } from './checks/act-checks.ts'
import type { Hold, RowChecks } from './checks/row-checks.ts'

/** `baris`: the row's number as a spreadsheet shows it. `lembar`: its sheet, '' when there is no doubt. */
export interface RowPlace {
  baris: number
  lembar: string
}

/** A row of data as it stands in the file. */
export interface FoundRow<C extends string> extends RowPlace {
  cells: Record<C, string>
  record: NotedRecord
  replaced: Replaced | undefined
  hold: Hold | undefined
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
  replaced: WeakMap<FileRecord, Replaced>
  holds: WeakMap<FileRecord, Hold>
}

/** Null for a sheet that is not read. `notes` gets a sentence for each title whose rows are left out. */
export function openSheet<C extends string>(
  one: SurveyedSheet<C>,
  reading: Reading<C>,
  notes: string[] = [],
  checks?: RowChecks | null,
): OpenedSheet<C> | null {
  if (!one.head || !reading.sheets.includes(one)) return null
  const head = { ...one.head, names: namesOn(one, reading) }
  const forAll: Partial<Record<C, string>> = {}
  const given = listOptionalLacking(one, reading).filter((column) => reading.answers[`semua.${column}`])
  for (const column of [...lackingOn(one, reading), ...given])
    forAll[column] = reading.answers[`semua.${column}`] ?? ''
  const judge = fateJudge(one, reading, forAll, notes)
  const replaced = new WeakMap<FileRecord, Replaced>()
  const replace = notingReplacer(replaced, reading.answers, head.names, one.places)
  const findHold = (checks ?? createRowChecks(reading))?.watch(reading.survey.sheets.indexOf(one), one.places)
  const holds = new WeakMap<FileRecord, Hold>()
  const fateOf: FateOf = (record) => {
    const fate = judge(record)
    const hold = fate !== 'kosong' && findHold?.(record, fate)
    if (hold) holds.set(record, hold)
    replace?.(record, fate === 'isi')
    return fate
  }
  return { isRead: true, head, forAll, fateOf, holds, replaced, places: one.places }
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
    const readRow = rowReader(opened, one, reading)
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
  { head, forAll, replaced, holds }: OpenedSheet<C>,
  one: SurveyedSheet<C>,
  { wanted, survey, answers }: Reading<C>,
): (record: NotedRecord) => FoundRow<C> {
  const places = listColumns(wanted).map((column) => {
    const all = placesOf(head, column)
    return { column, at: wanted.takesFirst?.includes(column) ? all.slice(0, 1) : all }
  })
  const blank = Object.fromEntries(places.map(({ column }) => [column, forAll[column] ?? '']))
  const present = places.flatMap(({ column, at: [first, ...rivals] }) =>
    first === undefined ? [] : { column, first, rivals },
  )
  const has = (column: C): boolean => head.names.includes(column) || column in forAll
  const status = wanted.status?.column
  const unsaid = answers[BLANK] === UNREAD ? '' : (answers[BLANK] ?? '')
  const nameOf = (n: number): string => `${head.headings[n] ?? ''} (kolom ke-${n + 1})`
  return (record) => {
    const { baris, cells } = record
    const own = { ...blank } as Record<C, string>
    const faults: FoundRow<C>['faults'] = []
    for (const { column, first, rivals } of present) {
      own[column] = cells[first]?.trim() ?? ''
      const rival = rivals.find((n) => (cells[n]?.trim() ?? '') !== own[column])
      if (rival !== undefined && wanted.many?.includes(column))
        own[column] = [first, ...rivals].flatMap((n) => readOptionalCell(cells[n]) || []).join('; ')
      else if (rival !== undefined)
        faults.push([column, { key: 'galat.kolom_ganda', tertulis: nameOf(first), maksud: nameOf(rival) }])
      if (survey.format === 'csv' && isSplitNumber(cells, first, head))
        faults.push([column, 'galat.angka_terbelah'])
    }
    if (record.given) for (const { column } of places) own[column] = record.given[column] ?? own[column]
    if (status) own[status] = record.status ?? (own[status] || unsaid)
    return {
      baris,
      lembar: one.sheet.nama,
      cells: own,
      record,
      head,
      has,
      faults,
      replaced: replaced.get(record),
      hold: holds.get(record),
    }
  }
}

/** Of several columns with one meaning on a sheet, the first is read, unless a file may have many. */
function accountColumns(reading: Reading): Account['columns'] {
  const read = reading.sheets.flatMap((one) => {
    const names = namesOn(one, reading)
    return names.map((name, n) => one.places[reading.wanted.many?.includes(name) ? n : names.indexOf(name)])
  })
  return reading.columns
    .filter(({ judul, filled }) => judul !== '' || filled > 0)
    .map(({ judul, place, sebagai, filled, isHidden }) => {
      const n = reading.sheets.find(({ places }) => places.includes(place))?.places.indexOf(place) ?? place
      return {
        judul: judul || `kolom ke-${n + 1}`,
        sebagai: read.includes(place)
          ? sebagai
          : (findReplaced(place, reading.columns, reading.answers)?.sebagai ?? ''),
        filled,
        isHidden,
      }
    })
}

/** 8,450 without quotes, in the last column. */
function isSplitNumber(cells: readonly string[], at: number, { headings }: Head): boolean {
  return at === headings.length - 1 && /\d$/.test(cells[at] ?? '') && /^\d[\d.]*$/.test(cells[at + 1] ?? '')
}
