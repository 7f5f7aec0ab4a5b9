import type { FieldFault } from '../../platform/lib/field-fault.ts'
import { hasLostDigits } from '../../platform/lib/formats/cell-values.ts'
import type { FileRecord } from '../../platform/lib/formats/csv-file.ts'
import { CsvFault } from '../../platform/lib/formats/csv-splitter.ts'
import { findHead } from '../../platform/lib/formats/table-head.ts'
import { rowJudge } from '../../platform/lib/formats/table-rows.ts'
import { openTable, readFilled } from '../../platform/lib/formats/table-walk.ts'
import type { Problem } from '../../platform/lib/problem.ts'
import { galatOfFile, wrongTable } from '../../core/perkara/read-table.ts'
import { type ColumnRole, roleOf } from './answer-columns.ts'
import { LIST_MAX } from './daftar-padan.ts'
import { type AnswerColumn, DOUBT, type ReadRow, readAnswerRow } from './read-answer-row.ts'
import { readFlag } from './read-remark.ts'

/** The form's field with the file. */
export const ANSWER_FIELD = 'berkas_padan'

/** One sheet of the office's file. Every row that is not empty is in `others` or in `rows`. */
export interface AnswerSheet {
  /** '' for a CSV. */
  nama: string
  /** Why its rows give no answers; null: they were read. */
  unread: 'tersembunyi' | 'tanpa_nik' | 'tanpa_hasil' | null
  columns: readonly AnswerColumn[]
  /** The numbers of the rows with titles, headings, totals and signatures; of all rows when it is not read. */
  others: readonly number[]
  rows: readonly (ReadRow & { baris: number })[]
  /** The numbers of the hidden rows, which are read like the others. */
  hidden: readonly number[]
}

interface RawSheet {
  nama: string
  isHidden: boolean
  records: FileRecord[]
}

/** Room for a whole list that comes back beside its answers. */
const ROWS_MAX = 3 * LIST_MAX

/** Reads every sheet of a table file, in the office's own layout. Problem masukan.tidak_sah for a damaged file. */
export async function readAnswerFile(bytes: Buffer): Promise<AnswerSheet[]> {
  try {
    return (await openSheets(bytes)).map(readSheet)
  } catch (error) {
    if (error instanceof CsvFault) throw wrongFile('galat.padan_csv')
    const galat = galatOfFile(error)
    throw galat ? wrongFile(galat) : error
  }
}

export function wrongFile(galat: FieldFault): Problem {
  return wrongTable(ANSWER_FIELD, [[ANSWER_FIELD, galat]])
}

async function openSheets(bytes: Buffer): Promise<RawSheet[]> {
  let count = 0
  const sheets: RawSheet[] = []
  for (const sheet of (await openTable(bytes, knownRole)).sheets) {
    const records: FileRecord[] = []
    for await (const batch of readFilled(sheet)) {
      count += batch.length
      if (count > ROWS_MAX) throw wrongFile('galat.padan_besar')
      for (const record of batch) records.push(record)
    }
    sheets.push({ nama: sheet.nama, isHidden: sheet.isHidden, records })
  }
  return sheets
}

function readSheet({ nama, isHidden, records }: RawSheet): AnswerSheet {
  const unread = (why: AnswerSheet['unread']): AnswerSheet => {
    return { nama, unread: why, columns: [], others: records.map(({ baris }) => baris), rows: [], hidden: [] }
  }
  if (isHidden) return unread('tersembunyi')
  const starts = records.flatMap((record, n) => (isHeadings(record) ? [n] : []))
  if (starts.length === 0) return unread('tanpa_nik')
  // a sheet may hold several tables, each under its own headings
  const tables = starts.map((start, n) => readTable(nama, records.slice(start, starts[n + 1])))
  const columns = tables.flatMap((table) => table.columns)
  const rows = tables.flatMap((table) => table.rows)
  const read = new Set(rows.map(({ baris }) => baris))
  return {
    nama,
    unread: columns.some(({ role, isMark }) => isMark && role !== 'lain') ? null : 'tanpa_hasil',
    columns: [...new Map(columns.map((column) => [`${column.heading} ${column.isMark}`, column])).values()],
    others: records.map(({ baris }) => baris).filter((baris) => !read.has(baris)),
    rows,
    hidden: records.filter((one) => one.isHidden && read.has(one.baris)).map(({ baris }) => baris),
  }
}

/** A row of data may say "NIK" too, in its remark. */
function isHeadings({ cells, merged }: FileRecord): boolean {
  const isNik = (cell: string, n: number) => roleOf(cell) === 'nik' && !merged?.includes(n)
  return !cells.some((cell) => /\d{6}/.test(cell)) && cells.some(isNik)
}

function knownRole(heading: string): ColumnRole | '' {
  const role = roleOf(heading)
  return role === 'lain' ? '' : role
}

function readTable(nama: string, records: readonly FileRecord[]): Pick<AnswerSheet, 'columns' | 'rows'> {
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
      const role = head.last > head.baris ? head.names[n] || 'lain' : roleOf(heading)
      const isMark = role === 'hasil' || body.some(({ cells }) => readFlag(cells[n] ?? '') !== null)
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
