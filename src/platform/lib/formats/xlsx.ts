import type { FileRecord, FileSource } from './csv-file.ts'
import { XlsxFault } from './xlsx-fault.ts'
import { openXlsx, parsePart, type XlsxPackage } from './xlsx-package.ts'
import { appendText, readWorkbook, type Workbook } from './xlsx-parts.ts'

const ROWS_MAX = 100_001
const COLUMNS_MAX = 512
const COLUMN = /^[A-Z]{1,3}/
const LETTERS = 26

/**
 * Reads the first visible sheet of a .xlsx as text, in batches. A number of sixteen digits keeps the text of the file
 * (it never becomes a JavaScript number); a date becomes YYYY-MM-DD. `baris` is the spreadsheet's row number; rows
 * that are missing in the file are skipped. Limits: xlsx-package.ts.
 * @throws XlsxFault when the file is unsafe, too large or broken
 */
export async function* readXlsx(source: FileSource): AsyncGenerator<FileRecord[]> {
  const file = await openXlsx(source)
  try {
    const workbook = await readWorkbook(file)
    yield* readSheet(file, workbook, workbook.sheet)
  } finally {
    file.zip.close()
  }
}

const SHEETS_MAX = 100

/** Like `readXlsx`, for every sheet, also hidden ones. Read a sheet's batches before asking for the next sheet. */
export async function* readXlsxSheets(
  source: FileSource,
): AsyncGenerator<{ nama: string; isHidden: boolean; batches: AsyncGenerator<FileRecord[]> }> {
  const file = await openXlsx(source)
  try {
    const workbook = await readWorkbook(file)
    if (workbook.sheets.length > SHEETS_MAX) throw new XlsxFault('too_large', 'sheets')
    for (const { nama, isHidden, path } of workbook.sheets) {
      if (!file.entries.has(path)) throw new XlsxFault('broken', 'no sheet')
      yield { nama, isHidden, batches: readSheet(file, workbook, path) }
    }
  } finally {
    file.zip.close()
  }
}

async function* readSheet(file: XlsxPackage, workbook: Workbook, path: string): AsyncGenerator<FileRecord[]> {
  const reader = new SheetReader(workbook)
  for await (const _ of parsePart(file, path, reader)) {
    const batch = reader.take()
    if (batch.length > 0) yield batch
  }
}

/** Receives the XML events of one sheet and builds records from them. */
class SheetReader {
  readonly #workbook: Workbook
  #done: FileRecord[] = []
  #rows = 0
  #baris = 0
  #cells: string[] = []
  #column = 0
  #type = ''
  #style: string | undefined
  #value = ''
  #inValue = false

  constructor(workbook: Workbook) {
    this.#workbook = workbook
  }

  /** Returns the records completed since the last call. */
  take(): FileRecord[] {
    const done = this.#done
    this.#done = []
    return done
  }

  open(name: string, attributes: Record<string, string>): void {
    if (name === 'row') this.#openRow(attributes.r)
    else if (name === 'c') this.#openCell(attributes)
    else this.#inValue = name === 'v' || (name === 't' && this.#type === 'inlineStr')
  }

  text(text: string): void {
    if (this.#inValue) this.#value = appendText(this.#value, text)
  }

  close(name: string): void {
    this.#inValue = false
    if (name === 'c') this.#closeCell()
    else if (name === 'row') this.#done.push({ baris: this.#baris, cells: this.#cells })
  }

  #openRow(number: string | undefined): void {
    this.#rows += 1
    if (this.#rows > ROWS_MAX) throw new XlsxFault('too_large', 'rows')
    const baris = number === undefined ? this.#baris + 1 : Number(number)
    if (!Number.isInteger(baris) || baris <= this.#baris || baris > 1_048_576)
      throw new XlsxFault('broken', 'row number')
    this.#baris = baris
    this.#cells = []
    this.#column = -1
  }

  #openCell({ r, t = 'n', s }: Record<string, string>): void {
    this.#column = r === undefined ? this.#column + 1 : columnOf(r)
    if (this.#column < 0 || this.#column >= COLUMNS_MAX) throw new XlsxFault('too_large', 'columns')
    this.#type = t
    this.#style = s
    this.#value = ''
  }

  #closeCell(): void {
    while (this.#cells.length < this.#column) this.#cells.push('')
    this.#cells[this.#column] = this.#cellText()
    this.#type = ''
  }

  #cellText(): string {
    if (this.#value === '') return ''
    if (this.#type === 's') return this.#workbook.strings[Number(this.#value)] ?? ''
    if (this.#type === 'b') return this.#value === '1' ? 'TRUE' : 'FALSE'
    return this.#type === 'n' ? this.#workbook.numberText(this.#value, this.#style) : this.#value
  }
}

/** Column index of a cell reference: A1 = 0, AA7 = 26; -1 when it is not a reference. */
function columnOf(reference: string): number {
  let column = 0
  for (const letter of COLUMN.exec(reference)?.[0] ?? '')
    column = column * LETTERS + letter.charCodeAt(0) - 64
  return column - 1
}
