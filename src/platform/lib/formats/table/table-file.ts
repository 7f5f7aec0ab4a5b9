import { checkLimit } from '../../limits.ts'
import { type FileSource, readChunks, readCsv, readText } from '../csv/csv-file.ts'
import { openRowsFile, ROWS_START } from './rows-file.ts'
import { FormatFault } from './table-fault.ts'
import type { TableSheet } from './table-sheet.ts'
import { readXlsxSheets } from '../spreadsheet/xlsx.ts'
import { openXlsx, readWhole } from '../spreadsheet/xlsx-package.ts'

/** A file with tables. */
export interface TableFile {
  format: 'csv' | 'xlsx' | 'ods' | 'xls' | 'html'
  /** All sheets, hidden ones too, in the order of their tabs. */
  sheets: readonly TableSheet[]
}

const START_BYTES = 4_096
const ZIP = 'PK\x03\x04'
const COMPOUND = '\xd0\xcf\x11\xe0'
const EXCEL_XML = /<(\w+:)?Workbook\b[^>]*urn:schemas-microsoft-com:office:spreadsheet/
const HTML = /<(!doctype html|html|head|body|table|meta|style|div|h[1-6]|p|center|br)[\s>/]/i

/** What people send by mistake, by its first bytes. */
const OTHER_FORMATS: readonly (readonly [start: RegExp, format: string])[] = [
  [/^%PDF-/, 'dokumen PDF'],
  [/^(\xff\xd8\xff|\x89PNG|GIF8[79]a|RIFF.{4}WEBP|.{4}ftyp(hei|mif|avi))/s, 'foto atau gambar'],
  [/^(Rar!|7z\xbc\xaf|.\x8b.{1,7}\0)/s, 'arsip (RAR, 7z atau gzip)'],
  [/^\{\\rtf/, 'dokumen RTF'],
  [/^MIME-Version:/i, 'arsip halaman web (MHTML)'],
  [/^SQLite format 3|^.{4}Standard (Jet|ACE) DB/s, 'basis data'],
  [/^\s*(\[\s*)?\{\s*"[^"\n]*"\s*:/, 'teks JSON'],
]

/** What else is a ZIP, by one of its parts. */
const OTHER_PACKAGES: readonly (readonly [part: string, format: string])[] = [
  ['word/document.xml', 'dokumen Word'],
  ['ppt/presentation.xml', 'presentasi PowerPoint'],
  ['xl/workbook.bin', 'buku kerja biner Excel (.xlsb)'],
  ['Index/Document.iwa', 'berkas Apple Numbers'],
]

/**
 * Opens a table file. Its format follows from its content, never from its name. `countKnown` counts the known headings in a
 * record, which shows the delimiter of a CSV. `explainFault` explains whatever this and the reading of a sheet throw.
 * `isTablesOnly` numbers a web page's rows as earlier releases did, without the text around its tables.
 */
export async function openTableFile(
  source: FileSource,
  countKnown: (cells: readonly string[]) => number,
  isTablesOnly = false,
): Promise<TableFile> {
  const start = await readStart(source)
  if (start.startsWith(ROWS_START)) return openRowsFile(source)
  if (start.startsWith(ZIP)) return openPackage(source)
  if (start.startsWith(COMPOUND)) return openOldExcel(source)
  const other = OTHER_FORMATS.find(([pattern]) => pattern.test(start))
  if (other) throw new FormatFault('bukan_tabel', other[1])
  // without a byte order mark, and without the zeros of UTF-16
  const text = start.replace(/^(\xef\xbb\xbf|\xff\xfe|\xfe\xff)|\0/g, '')
  if (/^\s*<[!?a-z]/i.test(text)) {
    if (EXCEL_XML.test(text)) throw new FormatFault('bukan_tabel', 'XML Spreadsheet 2003 dari Excel')
    if (HTML.test(text)) {
      const { readHtmlTables } = await import('./html-table.ts')
      return {
        format: 'html',
        sheets: await readHtmlTables(readText(withinLimit(source)), isTablesOnly),
      }
    }
    if (/^\s*<\?xml/.test(text)) throw new FormatFault('bukan_tabel', 'teks XML')
  }
  const read = () => readCsv(source, countKnown)
  return { format: 'csv', sheets: [{ nama: '', isHidden: false, hiddenColumns: [], read }] }
}

/** The bytes of a file that begins as a workbook does, else null. Throws LimitProblem. */
export async function readWorkbookBytes(source: FileSource): Promise<Buffer | null> {
  const start = await readStart(source)
  return start.startsWith(ZIP) || start.startsWith(COMPOUND) ? readWhole(source) : null
}

const PIECE_BYTES = 256 * 1024

/** Bytes in memory as a source. Its pieces are small, so that a limit stops the reading early. */
export function sourceOf(bytes: Buffer): FileSource {
  return async function* () {
    for (let at = 0; at < bytes.length; at += PIECE_BYTES) yield bytes.subarray(at, at + PIECE_BYTES)
  }
}

async function readStart(source: FileSource): Promise<string> {
  let start = ''
  for await (const chunk of readChunks(source)) {
    start += chunk.toString('latin1', 0, START_BYTES)
    if (start.length >= START_BYTES) break
  }
  return start
}

async function openPackage(source: FileSource): Promise<TableFile> {
  const file = await openXlsx(source)
  if (file.entries.has('xl/workbook.xml')) return { format: 'xlsx', sheets: await readXlsxSheets(file) }
  if (file.entries.has('content.xml')) {
    const { readOdsSheets } = await import('../spreadsheet/ods.ts')
    return { format: 'ods', sheets: await readOdsSheets(file) }
  }
  const other = OTHER_PACKAGES.find(([part]) => file.entries.has(part))
  throw new FormatFault('bukan_tabel', other?.[1] ?? 'arsip ZIP')
}

async function openOldExcel(source: FileSource): Promise<TableFile> {
  const { readXlsSheets } = await import('../spreadsheet/xls.ts')
  return { format: 'xls', sheets: await readXlsSheets(await readWhole(source)) }
}

function withinLimit(source: FileSource): FileSource {
  return async function* () {
    let size = 0
    for await (const chunk of readChunks(source)) {
      size += chunk.length
      checkLimit('workbookBytes', size)
      yield chunk
    }
  }
}
