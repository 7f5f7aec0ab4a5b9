import { Parser } from 'htmlparser2'
import { checkLimit, LIMITS } from '../../limits.ts'
import type { FileRecord } from '../csv/csv-file.ts'
import { FormatFault } from './table-fault.ts'
import { putCell, SheetCollector, strikeCell, type TableSheet } from './table-sheet.ts'
import { appendText } from '../spreadsheet/xlsx-parts.ts'

type Attributes = Record<string, string>

/**
 * Reads the tables of a web page, which many programs save as ".xls". As in Excel, they stand below each other on one sheet.
 * Each line of text around them is a row too, unless `isTablesOnly`. Throws FormatFault, also when the page ends inside a
 * table, and LimitProblem.
 */
export async function readHtmlTables(
  pieces: AsyncIterable<string>,
  isTablesOnly: boolean,
): Promise<TableSheet[]> {
  const reader = new HtmlReader(isTablesOnly)
  const parser = new Parser(reader)
  for await (const piece of pieces) parser.write(piece)
  if (reader.isInTable) throw new FormatFault('rusak', 'halaman web (HTML)')
  parser.end()
  if (!reader.hasRows) throw new FormatFault('bukan_tabel', 'halaman web (HTML) tanpa tabel')
  reader.collector.endSheet('', false)
  return reader.collector.sheets
}

const BREAKS = ['br', 'p', 'div', 'li']
const NOT_SHOWN = ['script', 'style', 'title', 'xml']
const ENDS_LINE = /^(br|p|div|li|h[1-6]|center|caption|table|tr|td|th)$/
const LINE_CHARS_MAX = 2_000
const HIDDEN = /display\s*:\s*none/i
const STRIKES = ['s', 'strike', 'del']
const LINE_THROUGH = /line-through/i
/** So much of a page's style sheets is searched for classes that strike through. */
const STYLE_CHARS_MAX = 1_000_000

/** Receives the events of the parser. */
class HtmlReader {
  readonly collector = new SheetCollector()
  baris = 0
  hasRows = false
  readonly #isTablesOnly: boolean
  /** Text outside the rows, such as a title. */
  #line = ''
  #tables = 0
  #depth = 0
  #record: FileRecord | null = null
  #column = 0
  #cell: Attributes | null = null
  #text = ''
  #isShown = true
  /** For each column, the last row that a merged cell from above takes. */
  #takenUntil: number[] = []
  #styles = ''
  readonly #struckClasses = new Set<string>()
  /** The depth of the outermost open element that strikes its text through; 0 for none. */
  #struckFrom = 0
  #isCellStruck = false

  constructor(isTablesOnly: boolean) {
    this.#isTablesOnly = isTablesOnly
  }

  get isInTable(): boolean {
    return this.#tables > 0
  }

  onopentag(name: string, attributes: Attributes): void {
    this.#depth += 1
    checkLimit('nesting', this.#depth)
    if (this.#struckFrom === 0 && this.#strikes(name, attributes)) this.#struckFrom = this.#depth
    if (ENDS_LINE.test(name)) this.#closeLine()
    if (NOT_SHOWN.includes(name)) this.#isShown = false
    else if (BREAKS.includes(name)) this.ontext(' ')
    else if (name === 'table') {
      this.#closeRow()
      this.#tables += 1
      this.#takenUntil = []
    } else if (name === 'tr') this.#openRow(attributes)
    else if (name === 'td' || name === 'th') {
      this.#closeCell()
      if (!this.#record) this.#openRow({})
      this.#cell = attributes
    }
  }

  ontext(text: string): void {
    if (!this.#isShown && this.#styles.length < STYLE_CHARS_MAX) this.#styles += text
    if (this.#isShown && !this.#record && !this.#isTablesOnly)
      this.#line = `${this.#line}${text}`.replace(/\s+/g, ' ').slice(0, LINE_CHARS_MAX)
    if (!this.#cell || !this.#isShown) return
    this.#text = appendText(this.#text, text, this.baris)
    this.#isCellStruck ||= this.#struckFrom > 0 && text.trim() !== ''
  }

  onclosetag(name: string): void {
    if (this.#struckFrom === this.#depth) this.#struckFrom = 0
    this.#depth -= 1
    if (ENDS_LINE.test(name)) this.#closeLine()
    if (NOT_SHOWN.includes(name)) this.#closeUnshown(name)
    else if (name === 'td' || name === 'th') this.#closeCell()
    else if (name === 'tr' || name === 'table') this.#closeRow()
    if (name === 'table') this.#tables -= 1
  }

  onend(): void {
    this.#closeLine()
  }

  #closeLine(): void {
    const text = this.#line.trim()
    this.#line = ''
    if (text === '') return
    this.baris += 1
    this.collector.add({ baris: this.baris, cells: [text] })
  }

  #strikes(name: string, { style = '', class: classes }: Attributes): boolean {
    if (STRIKES.includes(name) || LINE_THROUGH.test(style)) return true
    return classes?.split(/\s+/).some((one) => this.#struckClasses.has(one)) ?? false
  }

  /** Excel saves the font of a cell as a class. */
  #closeUnshown(name: string): void {
    for (const rule of name === 'style' ? this.#styles.split('}') : []) {
      const [selectors = '', declarations = ''] = rule.split('{').slice(-2)
      if (!LINE_THROUGH.test(declarations)) continue
      for (const [, one = ''] of selectors.matchAll(/\.([\w-]+)/g)) this.#struckClasses.add(one)
    }
    this.#styles = ''
    this.#isShown = true
  }

  #openRow(attributes: Attributes): void {
    this.#closeRow()
    this.baris += 1
    this.hasRows = true
    this.#column = 0
    this.#record = { baris: this.baris, cells: [] }
    if (isHidden(attributes)) this.#record.isHidden = true
  }

  #closeCell(): void {
    const [cell, record, isStruck] = [this.#cell, this.#record, this.#isCellStruck]
    this.#isCellStruck = false
    const text = this.#text.replace(/\s+/g, ' ').trim()
    this.#cell = null
    this.#text = ''
    if (!cell || !record) return
    while ((this.#takenUntil[this.#column] ?? 0) >= this.baris) this.#column += 1
    const [top, left] = [this.baris, this.#column]
    const [bottom, right] = [top + span(cell.rowspan) - 1, left + span(cell.colspan) - 1]
    this.#column = right + 1
    if (bottom > top)
      for (let column = left; column <= Math.min(right, LIMITS.columns); column += 1)
        this.#takenUntil[column] = bottom
    if (text === '') return
    putCell(record, left, text, false)
    if (isStruck) strikeCell(record, left)
    this.collector.merge({ top, bottom, left, right })
    if (isHidden(cell)) this.collector.hideColumns(left, 1)
  }

  #closeRow(): void {
    this.#closeCell()
    if (this.#record) this.collector.add(this.#record)
    this.#record = null
  }
}

function isHidden(attributes: Attributes): boolean {
  return 'hidden' in attributes || HIDDEN.test(attributes.style ?? '')
}

function span(text = ''): number {
  return Math.min(Math.max(Number.parseInt(text, 10) || 1, 1), LIMITS.sheetRows)
}
