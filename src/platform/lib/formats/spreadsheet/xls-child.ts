/** The thread in which SheetJS reads one file: see xls.ts. It gets the bytes and sends one answer. */
import { createRequire } from 'node:module'
import { parentPort, workerData } from 'node:worker_threads'
import type { CellObject, read as readBook, WorkSheet } from '@e965/xlsx'
import type { Merge } from '../table/table-sheet.ts'
import { findStruckCells } from './xls-struck.ts'
import { dateText, isDateFormat } from './xlsx-dates.ts'

// only the CommonJS build loads the code pages, which files from before Excel 97 need
const { read, CFB } = createRequire(import.meta.url)('@e965/xlsx') as {
  read: typeof readBook
  CFB: Container
}

/** SheetJS's reader of the container that holds the workbook's stream. */
interface Container {
  parse(bytes: Buffer): unknown
  find(container: unknown, name: string): { content: Uint8Array } | null
}

interface XlsSheet {
  nama: string
  isHidden: boolean
  hiddenColumns: number[]
  merges: Merge[]
  /** As `findStruckCells` gives them. */
  struck: ReadonlySet<string>
  rows: { baris: number; isHidden: boolean; cells: [column: number, text: string, isNumber: boolean][] }[]
}

export type XlsAnswer = XlsSheet[] | 'bersandi' | 'xls_lama'

parentPort?.postMessage(readSheets(Buffer.from(workerData as Uint8Array)), [])

function readSheets(bytes: Buffer): XlsAnswer {
  try {
    // cellStyles brings the hidden rows and columns
    const book = read(bytes, { dense: true, cellNF: true, cellStyles: true, cellFormula: false })
    const isDate1904 = Boolean(book.Workbook?.WBProps?.date1904)
    const struck = findStruckCells(readStream(bytes))
    const sheets = book.SheetNames.map((nama, n) => {
      const sheet = book.Sheets[nama]
      if (!sheet) throw new Error('a sheet is missing')
      const isHidden = Boolean(book.Workbook?.Sheets?.[n]?.Hidden)
      return { nama, isHidden, struck: struck[n] ?? new Set<string>(), ...readSheet(sheet, isDate1904) }
    })
    return sheets.length > 0 ? sheets : 'xls_lama'
  } catch (error) {
    return /password|encrypt/i.test(String(error)) ? 'bersandi' : 'xls_lama'
  }
}

function readStream(bytes: Buffer): Buffer {
  const container = CFB.parse(bytes)
  const entry = CFB.find(container, '/Workbook') ?? CFB.find(container, '/Book')
  return Buffer.from(entry?.content ?? [])
}

function readSheet(sheet: WorkSheet, isDate1904: boolean): Omit<XlsSheet, 'nama' | 'isHidden' | 'struck'> {
  const data: (CellObject | undefined)[][] = sheet['!data'] ?? []
  return {
    hiddenColumns: (sheet['!cols'] ?? []).flatMap((column, n) => (column?.hidden ? [n] : [])),
    merges: (sheet['!merges'] ?? []).map(({ s, e }) => ({
      top: s.r + 1,
      bottom: e.r + 1,
      left: s.c,
      right: e.c,
    })),
    rows: entriesOf(data).map(([n, row]) => ({
      baris: n + 1,
      isHidden: Boolean(sheet['!rows']?.[n]?.hidden),
      cells: entriesOf(row ?? []).flatMap(([column, cell]): [number, string, boolean][] => {
        const [text, isNumber] = readCell(cell, isDate1904)
        return text === '' ? [] : [[column, text, isNumber]]
      }),
    })),
  }
}

/** Only what a sparse array holds: a walk over its whole length could not be interrupted. */
function entriesOf<T>(sparse: readonly T[]): [number, T][] {
  return Object.entries(sparse).map(([at, item]) => [Number(at), item])
}

function readCell(cell: CellObject | undefined, isDate1904: boolean): [text: string, isNumber: boolean] {
  if (cell?.v === undefined || cell.t === 'z') return ['', false]
  if (cell.t === 'e') return [cell.w ?? '#N/A', false]
  if (cell.t === 'b') return [cell.v ? 'TRUE' : 'FALSE', false]
  const text = String(cell.v)
  if (cell.t !== 'n') return [text, false]
  return isDateFormat(String(cell.z ?? '')) ? [dateText(text, isDate1904), false] : [text, true]
}
