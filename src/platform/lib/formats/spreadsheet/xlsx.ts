import { checkLimit } from '../../limits.ts'
import type { FileRecord } from '../csv/csv-file.ts'
import { type Merge, mergeFiller, putCell, strikeCell, type TableSheet } from '../table/table-sheet.ts'
import { XlsxFault } from './xlsx-fault.ts'
import { columnOf, readLayout } from './xlsx-layout.ts'
import { parsePart, type XlsxPackage } from './xlsx-package.ts'
import { appendText, isOn, readEscapes, readWorkbook, type Workbook } from './xlsx-parts.ts'

/**
 * The sheets of a .xlsx, which are streamed as text. A number of sixteen digits keeps the text of the file (it never becomes a
 * JavaScript number); a date becomes YYYY-MM-DD. Rows that are missing in the file are skipped.
 * @throws XlsxFault when the file is unsafe or broken, and LimitProblem
 */
export async function readXlsxSheets(file: XlsxPackage): Promise<TableSheet[]> {
  const workbook = await readWorkbook(file)
  const sheets: TableSheet[] = []
  let merged = 0
  for (const { nama, isHidden, path } of workbook.sheets) {
    const { merges, hiddenColumns } = await readLayout(file, path)
    merged += merges.length
    checkLimit('mergedCells', merged)
    const read = async function* () {
      const reader = new SheetReader(workbook, merges)
      for await (const _ of parsePart(file, path, reader)) {
        const batch = reader.take()
        if (batch.length > 0) yield batch
      }
    }
    sheets.push({ nama, isHidden, hiddenColumns, read })
  }
  return sheets
}

/** Stands for a formula whose result the file does not have, so that the cell is not taken as empty. */
const NO_RESULT = '#RUMUS'

/** Receives the XML events of one sheet and builds records from them. */
class SheetReader {
  readonly #workbook: Workbook
  readonly #fill: (record: FileRecord) => void
  #done: FileRecord[] = []
  #record: FileRecord = { baris: 0, cells: [] }
  #characters = 0
  #column = 0
  #type = ''
  #style: string | undefined
  #value = ''
  #inValue = false
  #hasFormula = false
  #inStruckRun = false
  #hasStruckRun = false

  constructor(workbook: Workbook, merges: readonly Merge[]) {
    this.#workbook = workbook
    this.#fill = mergeFiller(merges)
  }

  /** Returns the records completed since the last call. */
  take(): FileRecord[] {
    const done = this.#done
    this.#done = []
    return done
  }

  open(name: string, attributes: Record<string, string>): void {
    if (name === 'row') this.#openRow(attributes)
    else if (name === 'c') this.#openCell(attributes)
    else if (name === 'f') this.#hasFormula = true
    else if (name === 'strike') this.#inStruckRun = isOn(attributes.val)
    else this.#inValue = name === 'v' || (name === 't' && this.#type === 'inlineStr')
  }

  text(text: string): void {
    if (!this.#inValue) return
    this.#value = appendText(this.#value, text, this.#record.baris)
    this.#hasStruckRun ||= this.#inStruckRun && text.trim() !== ''
  }

  close(name: string): void {
    this.#inValue = false
    if (name === 'r') this.#inStruckRun = false
    if (name === 'c') this.#closeCell()
    if (name !== 'row') return
    checkLimit('rowCharacters', this.#characters, { baris: this.#record.baris })
    this.#fill(this.#record)
    this.#done.push(this.#record)
  }

  #openRow({ r, hidden }: Record<string, string>): void {
    const baris = r === undefined ? this.#record.baris + 1 : Number(r)
    if (!Number.isInteger(baris) || baris <= this.#record.baris) throw new XlsxFault('broken', 'row number')
    checkLimit('sheetRows', baris)
    this.#record = { baris, cells: [] }
    if (hidden === '1' || hidden === 'true') this.#record.isHidden = true
    this.#column = -1
    this.#characters = 0
  }

  #openCell({ r, t = 'n', s }: Record<string, string>): void {
    const column = r === undefined ? this.#column + 1 : columnOf(r)
    if (column <= this.#column) throw new XlsxFault('broken', 'cell reference')
    this.#column = column
    this.#type = t
    this.#style = s
    this.#value = ''
    this.#hasFormula = false
    this.#hasStruckRun = false
  }

  #closeCell(): void {
    const text = this.#cellText()
    const isNumber = this.#type === 'n' && this.#value !== '' && !this.#workbook.isDate(this.#style)
    // whole rows are often coloured, so empty cells count for no limit
    if (text !== '') putCell(this.#record, this.#column, text, isNumber)
    if (text !== '' && this.#isStruck()) strikeCell(this.#record, this.#column)
    this.#characters += text.length
    this.#type = ''
  }

  #isStruck(): boolean {
    const { struckStrings, isStruck } = this.#workbook
    if (this.#hasStruckRun || isStruck(this.#style)) return true
    return struckStrings.size > 0 && this.#type === 's' && struckStrings.has(Number(this.#value))
  }

  #cellText(): string {
    if (this.#value === '') return this.#hasFormula && this.#type === 'n' ? NO_RESULT : ''
    if (this.#type === 'b') return this.#value === '1' ? 'TRUE' : 'FALSE'
    if (this.#type === 'n') return this.#workbook.numberText(this.#value, this.#style)
    if (this.#type !== 's') return readEscapes(this.#value)
    const text = this.#workbook.strings[Number(this.#value)]
    if (text === undefined) throw new XlsxFault('broken', 'shared text')
    return text
  }
}
