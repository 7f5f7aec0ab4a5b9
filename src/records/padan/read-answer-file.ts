import { detectEncoding, type FileRecord, readCsv } from '../../platform/lib/formats/csv-file.ts'
import { CsvFault } from '../../platform/lib/formats/csv-splitter.ts'
import { readXlsxSheets } from '../../platform/lib/formats/xlsx.ts'
import { openXlsx } from '../../platform/lib/formats/xlsx-package.ts'
import { XlsxFault } from '../../platform/lib/formats/xlsx-fault.ts'
import type { Problem } from '../../platform/lib/problem.ts'
import { wrongTable } from '../../core/perkara/read-table.ts'
import { roleOf } from './answer-columns.ts'
import { LIST_MAX } from './daftar-padan.ts'
import { type AnswerColumn, DOUBT, type ReadRow, readAnswerRow } from './read-answer-row.ts'
import { readFlag } from './read-remark.ts'

/** The form's field with the file. */
export const ANSWER_FIELD = 'berkas_padan'

/** One sheet of the office's file. Every row that is not empty is a title, a row of headings, or in `rows`. */
export interface AnswerSheet {
  /** '' for a CSV. */
  nama: string
  /** Why its rows give no answers; null: they were read. */
  unread: 'tersembunyi' | 'tanpa_nik' | 'tanpa_hasil' | null
  columns: readonly AnswerColumn[]
  /** The numbers of the rows with headings and of those above the first one; of all rows when it is not read. */
  others: readonly number[]
  rows: readonly (ReadRow & { baris: number })[]
}

interface RawSheet {
  nama: string
  isHidden: boolean
  records: FileRecord[]
}

/** Room for a whole list that comes back beside its answers. */
const ROWS_MAX = 3 * LIST_MAX
const XLSX = Buffer.from('PK\x03\x04', 'latin1')

/** Reads a CSV, or every sheet of an .xlsx, in the office's own layout. Problem masukan.tidak_sah for a damaged file. */
export async function readAnswerFile(bytes: Buffer): Promise<AnswerSheet[]> {
  try {
    return (await openSheets(bytes)).map(readSheet)
  } catch (error) {
    if (error instanceof CsvFault) throw wrongFile('galat.padan_csv')
    throw error instanceof XlsxFault ? wrongFile(`galat.xlsx_${error.fault}`) : error
  }
}

export function wrongFile(galat: string): Problem {
  return wrongTable(ANSWER_FIELD, [[ANSWER_FIELD, galat]])
}

async function openSheets(bytes: Buffer): Promise<RawSheet[]> {
  const source = async function* () {
    yield bytes
  }
  let count = 0
  const collect = async (batches: AsyncIterable<FileRecord[]>) => {
    const records: FileRecord[] = []
    for await (const batch of batches)
      for (const record of batch) {
        if (record.cells.every((cell) => cell.trim() === '')) continue
        count += 1
        if (count > ROWS_MAX) throw wrongFile('galat.padan_besar')
        records.push(record)
      }
    return records
  }
  if (!bytes.subarray(0, XLSX.length).equals(XLSX)) {
    const records = await collect(readCsv(source, await detectEncoding(source), countKnown))
    return [{ nama: '', isHidden: false, records }]
  }
  const sheets: RawSheet[] = []
  for (const { nama, isHidden, read } of await readXlsxSheets(await openXlsx(source)))
    sheets.push({ nama, isHidden, records: await collect(read()) })
  return sheets
}

function countKnown(cells: readonly string[]): number {
  return cells.filter((cell) => roleOf(cell) !== 'lain').length
}

function readSheet({ nama, isHidden, records }: RawSheet): AnswerSheet {
  const unread = (why: AnswerSheet['unread']): AnswerSheet => {
    return { nama, unread: why, columns: [], others: records.map(({ baris }) => baris), rows: [] }
  }
  if (isHidden) return unread('tersembunyi')
  const starts = records.flatMap((record, n) => (isHeadings(record) ? [n] : []))
  if (starts.length === 0) return unread('tanpa_nik')
  // a sheet may hold several tables, each under its own headings
  const tables = starts.map((start, n) => readTable(nama, records.slice(start, starts[n + 1])))
  const columns = tables.flatMap((table) => table.columns)
  return {
    nama,
    unread: columns.some(({ role, isMark }) => isMark && role !== 'lain') ? null : 'tanpa_hasil',
    columns: [...new Map(columns.map((column) => [`${column.heading} ${column.isMark}`, column])).values()],
    others: records.filter((_, n) => n < (starts[0] ?? 0) || starts.includes(n)).map(({ baris }) => baris),
    rows: tables.flatMap((table) => table.rows),
  }
}

/** A row of data may say "NIK" too, in its remark. */
function isHeadings({ cells }: FileRecord): boolean {
  return !cells.some((cell) => /\d{6}/.test(cell)) && cells.some((cell) => roleOf(cell) === 'nik')
}

function readTable(
  nama: string,
  [head, ...body]: readonly FileRecord[],
): Pick<AnswerSheet, 'columns' | 'rows'> {
  const headings = (head?.cells ?? []).map((cell) => cell.trim())
  const columns = headings
    .slice(0, headings.findLastIndex((heading) => heading !== '') + 1)
    .map((heading, n) => {
      const role = roleOf(heading)
      const isMark = role === 'hasil' || body.some(({ cells }) => readFlag(cells[n] ?? '') !== null)
      return { heading, role, isMark }
    })
  // on a sheet called "Meninggal" the name is the answer, and we don't guess that
  const isDoubted = DOUBT.test(nama)
  const rows = body.map(({ baris, cells, isCut }) => {
    const row = readAnswerRow(columns, cells)
    if (isCut) return { ...row, baris, answer: 'terpotong' as const }
    const isSilent = typeof row.answer === 'string' ? row.answer === 'kosong' : row.answer.status === 'padan'
    return { ...row, baris, answer: isDoubted && isSilent ? ('tidak_jelas' as const) : row.answer }
  })
  return { columns, rows }
}
