import type { FieldFault } from '../../../platform/lib/fields/field-fault.ts'
import { hasLostDigits } from '../../../platform/lib/formats/table/cell-values.ts'
import type { FileRecord } from '../../../platform/lib/formats/csv/csv-file.ts'
import { CsvFault } from '../../../platform/lib/formats/csv/csv-splitter.ts'
import { findHead, headingKey, readFirstRecords } from '../../../platform/lib/formats/table/table-head.ts'
import { rowJudge } from '../../../platform/lib/formats/table/table-rows.ts'
import type { Problem } from '../../../platform/lib/problem.ts'
import { readCell } from '../../../core/penduduk/cells/cell.ts'
import { type TableKind, wrongTable } from '../../../core/table/read-table.ts'
import { fateJudge } from '../../../core/table/table-fates.ts'
import { namesOn, type Reading } from '../../../core/table/table-reading.ts'
import { rowReplacer } from '../../../core/table/table-replace.ts'
import type { SurveyedSheet } from '../../../core/table/table-survey.ts'
import { SET_ASIDE } from '../../../core/table/table-walk.ts'
import { type ColumnRole, roleOf } from './answer-columns.ts'
import { LIST_MAX } from './daftar-padan.ts'
import { PADAN_COLUMNS } from '../pemadanan.ts'
import { type AnswerColumn, DOUBT, type ReadRow, readAnswerRow } from './read-answer-row.ts'
import { readFlag, readRemark } from './read-remark.ts'
import { createRowChecks } from '../../../core/table/checks/act-checks.ts'

/** The form's field with the file. */
export const ANSWER_FIELD = 'berkas_padan'

/** One sheet of the office's file. Every row that is not empty is in `others` or in `rows`. */
export interface AnswerSheet {
  /** '' for a CSV. */
  nama: string
  /** Why its rows give no answers; null: they were read. */
  unread: 'tersembunyi' | 'dilewati' | 'tanpa_nik' | 'tanpa_hasil' | null
  columns: readonly AnswerColumn[]
  /** The numbers of the rows with titles, headings, totals and signatures; of all rows when it is not read. */
  others: readonly number[]
  rows: readonly (ReadRow & { baris: number })[]
  /** The numbers of the hidden rows, which are read like the others. */
  hidden: readonly number[]
}

type Role = Exclude<ColumnRole, 'lain'>

/** The role of a heading, as the officer chose it or by its words. */
type RoleOf = (heading: string) => ColumnRole

/** Room for a whole list that comes back beside its answers. */
const ROWS_MAX = 3 * LIST_MAX

const ROLES: readonly Role[] = ['nik', 'hasil', ...PADAN_COLUMNS]

/** A value and its mark may stand side by side, so every column may be there twice. */
export const ANSWER_TABLE: TableKind<Role> = {
  field: ANSWER_FIELD,
  door: 'pemadanan',
  columns: ['nik'],
  others: ROLES.slice(1),
  many: ROLES,
  against: DOUBT,
  isOut: (_, cell) =>
    !['sesuai', 'found', null].includes(readRemark(cell)) || readFlag(cell)?.sesuai === false,
  nameOf: (heading) => known(roleOf(heading)),
  missing: 'galat.padan_kolom',
  refuse: (error) => (error instanceof CsvFault ? refuseCsv(error) : null),
}

/** Reads every sheet of a table file, in the office's own layout. Problem masukan.tidak_sah for a damaged file. */
export async function readAnswerFile(reading: Reading<Role>): Promise<AnswerSheet[]> {
  const byHand = reading.columns.filter(({ judul, sebagai, guessed }) => judul !== '' && sebagai !== guessed)
  const chosen = new Map(byHand.map(({ judul, sebagai }) => [headingKey(judul), sebagai || 'lain'] as const))
  const findRole: RoleOf = (heading) => chosen.get(headingKey(heading)) ?? roleOf(heading)
  const sheets: AnswerSheet[] = []
  let count = 0
  for (const one of reading.survey.sheets) {
    // the survey has refused a file that can't be read to its end
    const records = await readFirstRecords(one.sheet, ROWS_MAX + 1)
    count += records.length
    if (count > ROWS_MAX) throw wrongFile('galat.padan_besar')
    sheets.push(readSheet(one, records, reading, findRole))
  }
  return sheets
}

export function wrongFile(galat: FieldFault): Problem {
  return wrongTable(ANSWER_FIELD, [[ANSWER_FIELD, galat]])
}

function refuseCsv({ fault, baris }: CsvFault): Problem {
  const place = fault === 'quote_open' ? [[`${ANSWER_FIELD}.${baris - 1}`, 'galat.kutip'] as const] : []
  return wrongTable(ANSWER_FIELD, [[ANSWER_FIELD, 'galat.padan_csv'], ...place])
}

function readSheet(
  one: SurveyedSheet<Role>,
  records: readonly FileRecord[],
  reading: Reading<Role>,
  findRole: RoleOf,
): AnswerSheet {
  const { nama, isHidden } = one.sheet
  const unread = (why: AnswerSheet['unread']): AnswerSheet => {
    return { nama, unread: why, columns: [], others: records.map(({ baris }) => baris), rows: [], hidden: [] }
  }
  // a table may begin further down than the chooser looks, so only a sheet that it has recognised can be left out
  if (!reading.sheets.includes(one) && (isHidden || one.head?.names.includes('nik')))
    return unread(isHidden ? 'tersembunyi' : 'dilewati')
  const fateOf = fateJudge(one, reading)
  const replace = rowReplacer(reading.answers, namesOn(one, reading), one.places)
  const aside = new Set<number>()
  const held = new Set<number>()
  const findHold = createRowChecks(reading)?.watch(reading.survey.sheets.indexOf(one), one.places)
  for (const record of records) {
    // a copy, because each table is read below by its own headings
    const copy = { ...record }
    const fate = fateOf(copy)
    if (SET_ASIDE.includes(fate)) aside.add(record.baris)
    if (fate === 'isi' && findHold?.(copy, fate)) held.add(record.baris)
    if (fate === 'isi' && copy.cells === record.cells && !isHeadings(record, findRole)) replace?.(record)
  }
  const starts = records.flatMap((record, n) => (isHeadings(record, findRole) ? [n] : []))
  if (starts.length === 0) return unread('tanpa_nik')
  // a sheet may hold several tables, each under its own headings
  const tables = starts.map((start, n) => readTable(nama, records.slice(start, starts[n + 1]), findRole))
  const columns = tables.flatMap((table) => table.columns)
  const rows = tables
    .flatMap((table) => table.rows)
    .filter(({ baris }) => !aside.has(baris))
    .map((row) => (held.has(row.baris) ? { ...row, answer: 'ditahan' as const } : row))
  const read = new Set(rows.map(({ baris }) => baris))
  return {
    nama,
    unread: columns.some(({ role, isMark }) => isMark && role !== 'lain') ? null : 'tanpa_hasil',
    columns: [...new Map(columns.map((column) => [`${column.heading} ${column.isMark}`, column])).values()],
    others: records.map(({ baris }) => baris).filter((baris) => !read.has(baris)),
    rows,
    hidden: records.filter((row) => row.isHidden && read.has(row.baris)).map(({ baris }) => baris),
  }
}

/** A row of data may say "NIK" too, in its remark. */
function isHeadings({ cells, merged }: FileRecord, findRole: RoleOf): boolean {
  const isNik = (cell: string, n: number) => findRole(cell) === 'nik' && !merged?.includes(n)
  return !cells.some((cell) => /\d{6}/.test(cell)) && cells.some(isNik)
}

function known(role: ColumnRole): Role | '' {
  return role === 'lain' ? '' : role
}

function readTable(
  nama: string,
  records: readonly FileRecord[],
  findRole: RoleOf,
): Pick<AnswerSheet, 'columns' | 'rows'> {
  const knownRole = (heading: string) => known(findRole(heading))
  const [first] = records
  const joined = findHead(records, knownRole, 1)
  const head = joined?.baris === first?.baris ? joined : findHead(records.slice(0, 1), knownRole, 1)
  if (!head) return { columns: [], rows: [] }
  const judge = rowJudge(head)
  const body = records.filter(
    (record) => judge(record) === 'isi' || (record.isCut && record.baris > head.last),
  )
  const { headings } = head
  const columns = headings
    .slice(0, headings.findLastIndex((heading) => heading !== '') + 1)
    .map((heading, n) => {
      // a remark in brackets may turn a column's meaning, so only a head of several rows is read by its parts
      const role = head.last > head.baris ? head.names[n] || 'lain' : findRole(heading)
      const isMark = role === 'hasil' || body.some(({ cells }) => readFlag(readCell(cells[n] ?? '')) !== null)
      return { heading, role, isMark }
    })
  // on a sheet called "Meninggal" the name is the answer, and we don't guess that
  const isDoubted = DOUBT.test(nama)
  const rows = body.map((record) => {
    const { baris, cells, isCut } = record
    const row = readAnswerRow(columns, cells)
    if (isCut) return { ...row, baris, answer: 'terpotong' as const }
    if (columns.some(({ role }, n) => role === 'nik' && hasLostDigits(record, n)))
      return { ...row, baris, nik: '', answer: 'nik_rusak' as const }
    const isSilent = typeof row.answer === 'string' ? row.answer === 'kosong' : row.answer.status === 'padan'
    return { ...row, baris, answer: isDoubted && isSilent ? ('tidak_jelas' as const) : row.answer }
  })
  return { columns, rows }
}
