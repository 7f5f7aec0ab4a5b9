import { checkLimit, LIMITS } from '../../limits.ts'
import type { FileRecord } from '../csv/csv-file.ts'
import { FormatFault } from '../table/table-fault.ts'
import { putCell, SheetCollector, strikeCell, type TableSheet } from '../table/table-sheet.ts'
import { XlsxFault } from './xlsx-fault.ts'
import { readPart, type XlsxPackage } from './xlsx-package.ts'
import { appendText, plainNumber } from './xlsx-parts.ts'

type Attributes = Record<string, string>

/** Reads an OpenDocument spreadsheet (ODF 1.3, part 3, chapter 9). Throws FormatFault and LimitProblem. */
export async function readOdsSheets(file: XlsxPackage): Promise<TableSheet[]> {
  const reader = new OdsReader()
  try {
    await readPart(file, 'META-INF/manifest.xml', {
      open: (name) => {
        if (name === 'encryption-data') throw new FormatFault('bersandi', '.ods')
      },
    })
    await readPart(file, 'styles.xml', reader.struck)
    await readPart(file, 'content.xml', reader)
  } catch (error) {
    throw error instanceof XlsxFault ? new FormatFault('rusak', '.ods') : error
  }
  if (!reader.isSpreadsheet) throw new FormatFault('bukan_tabel', 'dokumen LibreOffice (bukan .ods)')
  return reader.collector.sheets
}

const NUMBERS = ['float', 'currency', 'percentage']
/** Text in these belongs to a comment or a drawing, not to the cell. */
const ASIDES = ['annotation', 'frame', 'custom-shape', 'shapes']

/** Collects the styles that strike text through. A style without that property has its parent's. */
class StruckStyles {
  readonly #names = new Set<string>()
  #style = ''

  open(name: string, attributes: Attributes): void {
    if (name === 'style') {
      this.#style = attributes['style:name'] ?? ''
      this.#set(this.has(attributes['style:parent-style-name']))
    }
    const line = name === 'text-properties' ? attributes['style:text-line-through-style'] : undefined
    if (line !== undefined) this.#set(line !== 'none')
  }

  close(name: string): void {
    if (name === 'style') this.#style = ''
  }

  has(style: string | undefined): boolean {
    return style !== undefined && this.#names.has(style)
  }

  #set(isStruck: boolean): void {
    if (isStruck && this.#style !== '') checkLimit('workbookCells', this.#names.add(this.#style).size)
    else this.#names.delete(this.#style)
  }
}

const DEFAULT_STYLE = 'table:default-cell-style-name'

/** Receives the XML events of content.xml. */
class OdsReader {
  readonly collector = new SheetCollector()
  readonly struck = new StruckStyles()
  isSpreadsheet = false
  readonly #hiddenStyles = new Set<string>()
  #style = ''
  #table: Attributes = {}
  #described = 0
  #record: FileRecord = { baris: 1, cells: [] }
  #repeated = 1
  #column = 0
  #cell: Attributes = {}
  #text = ''
  #inText = false
  #asides = 0
  /** The style of cells that name none: that of their row, or else of their column. */
  #rowStyle: string | undefined
  #columnStyles: (string | undefined)[] = []
  #hasStruckSpan = false

  open(name: string, attributes: Attributes): void {
    if (ASIDES.includes(name)) this.#asides += 1
    if (this.#asides > 0) return
    if (!this.isSpreadsheet) this.struck.open(name, attributes)
    if (name === 'spreadsheet') this.isSpreadsheet = true
    else if (name === 'style') this.#style = attributes['style:name'] ?? ''
    else if (name === 'table-properties' && attributes['table:display'] === 'false')
      checkLimit('listItems', this.#hiddenStyles.add(this.#style).size)
    else if (this.isSpreadsheet) this.#openInSheet(name, attributes)
  }

  text(text: string): void {
    if (this.#inText && this.#asides === 0) this.#append(text)
  }

  close(name: string): void {
    if (ASIDES.includes(name)) this.#asides -= 1
    this.struck.close(name)
    if (this.#asides > 0 || !this.isSpreadsheet) return
    if (name === 'p') this.#inText = false
    else if (name === 'table-cell') this.#closeCell()
    else if (name === 'covered-table-cell') this.#column += count(this.#cell, 'columns-repeated')
    else if (name === 'table-row') this.#closeRow()
    else if (name === 'table') {
      const { 'table:name': nama = '', 'table:style-name': style = '' } = this.#table
      this.collector.endSheet(nama, this.#hiddenStyles.has(style))
    }
  }

  #openInSheet(name: string, attributes: Attributes): void {
    const isHidden = (attributes['table:visibility'] ?? 'visible') !== 'visible'
    if (name === 'table') {
      this.#table = attributes
      this.#described = 0
      this.#columnStyles = []
      this.#record = { baris: 1, cells: [] }
    } else if (name === 'table-column') {
      const repeated = count(attributes, 'columns-repeated')
      if (isHidden) this.collector.hideColumns(this.#described, repeated)
      this.#described += repeated
      while (this.#columnStyles.length < Math.min(this.#described, LIMITS.columns))
        this.#columnStyles.push(attributes[DEFAULT_STYLE])
    } else if (name === 'table-row') {
      this.#repeated = count(attributes, 'rows-repeated')
      this.#column = 0
      this.#rowStyle = attributes[DEFAULT_STYLE]
      if (isHidden) this.#record.isHidden = true
    } else if (name === 'table-cell' || name === 'covered-table-cell') {
      this.#cell = attributes
      this.#text = ''
      this.#hasStruckSpan = false
    } else if (name === 'span') this.#hasStruckSpan ||= this.struck.has(attributes['text:style-name'])
    else if (name === 'p') {
      if (this.#text !== '') this.#append('\n')
      this.#inText = true
    } else if (name === 's' || name === 'tab' || name === 'line-break') this.#append(' ')
  }

  #append(text: string): void {
    this.#text = appendText(this.#text, text, this.#record.baris)
  }

  #closeCell(): void {
    const cell = this.#cell
    const type = cell['office:value-type'] ?? ''
    const isNumber = NUMBERS.includes(type) && cell['office:value'] !== undefined
    const date = type === 'date' ? cell['office:date-value']?.slice(0, 10) : undefined
    const text = isNumber ? plainNumber(cell['office:value'] ?? '') : (date ?? this.#text)
    const [left, top] = [this.#column, this.#record.baris]
    this.#column += count(cell, 'columns-repeated')
    if (text === '') return
    for (let column = left; column < this.#column; column += 1) {
      putCell(this.#record, column, text, isNumber)
      const style = cell['table:style-name'] ?? this.#rowStyle ?? this.#columnStyles[column]
      if (this.#hasStruckSpan || this.struck.has(style)) strikeCell(this.#record, column)
    }
    const [rows, columns] = [count(cell, 'rows-spanned'), count(cell, 'columns-spanned')]
    this.collector.merge({ top, bottom: top + rows - 1, left, right: left + columns - 1 })
  }

  #closeRow(): void {
    const record = this.#record
    const next = record.baris + this.#repeated
    if (record.cells.length > 0) {
      checkLimit('sheetRows', next - 1)
      for (let baris = record.baris; baris < next; baris += 1)
        this.collector.add(next === record.baris + 1 ? record : copyOf(record, baris))
    }
    this.#record = { baris: next, cells: [] }
  }
}

function count(attributes: Attributes, name: string): number {
  const number = Number(attributes[`table:number-${name}`] ?? 1)
  return Number.isInteger(number) && number >= 1 ? Math.min(number, LIMITS.rows) : 1
}

function copyOf(record: FileRecord, baris: number): FileRecord {
  const { cells, numbers } = record
  return { ...record, baris, cells: [...cells], ...(numbers && { numbers: [...numbers] }) }
}
