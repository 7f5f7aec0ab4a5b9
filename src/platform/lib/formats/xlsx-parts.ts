import { checkLimit, LIMITS, LimitProblem } from '../limits.ts'
import { dateText, isDateFormat } from './xlsx-dates.ts'
import { XlsxFault } from './xlsx-fault.ts'
import { readPart, type XlsxPackage } from './xlsx-package.ts'

/** A short text needs as much memory as one of so many characters. */
const LEAST_CHARS = 10
const LOSSLESS = 1e15
const DIGITS = /^\d+$/

/** The parts of a workbook that the cells of a sheet refer to. */
export interface Workbook {
  /** Every sheet, in the order of the tabs. */
  sheets: readonly { nama: string; isHidden: boolean; path: string }[]
  strings: readonly string[]
  isDate(style: string | undefined): boolean
  /** Formats a number: YYYY-MM-DD if the style is a date, otherwise all its digits. */
  numberText(value: string, style: string | undefined): string
}

/** Reads the workbook parts that the sheet needs. Throws XlsxFault. */
export async function readWorkbook(file: XlsxPackage): Promise<Workbook> {
  const { list, isDate1904 } = await readSheetList(file)
  const targets = new Map<string, string>()
  await readPart(file, 'xl/_rels/workbook.xml.rels', {
    open: (name, { Id, Target }) => {
      if (name === 'Relationship' && Id !== undefined && Target !== undefined) targets.set(Id, Target)
      checkLimit('workbookParts', targets.size)
    },
  })
  const sheets = list.map(({ id, ...named }) => {
    const target = targets.get(id)
    return { ...named, path: target?.startsWith('/') ? target.slice(1) : `xl/${target}` }
  })
  const parts = new Set(sheets.map(({ path }) => path).filter((path) => file.entries.has(path)))
  if (parts.size === 0 || parts.size < sheets.length) throw new XlsxFault('broken', 'no sheet')
  const dateStyles = await readDateStyles(file)
  const isDate = (style: string | undefined) => dateStyles.has(Number(style ?? 0))
  return {
    sheets,
    strings: await readStrings(file),
    isDate,
    numberText: (value, style) => (isDate(style) ? dateText(value, isDate1904) : plainNumber(value)),
  }
}

interface ListedSheet {
  id: string
  nama: string
  isHidden: boolean
}

async function readSheetList(file: XlsxPackage): Promise<{ list: ListedSheet[]; isDate1904: boolean }> {
  const list: ListedSheet[] = []
  let isDate1904 = false
  await readPart(file, 'xl/workbook.xml', {
    open: (name, attributes) => {
      if (name === 'workbookPr') isDate1904 = ['1', 'true'].includes(attributes.date1904 ?? '')
      if (name !== 'sheet') return
      const id = Object.entries(attributes).find(([key]) => key.endsWith(':id'))?.[1] ?? ''
      list.push({ id, nama: attributes.name ?? '', isHidden: (attributes.state ?? 'visible') !== 'visible' })
      checkLimit('sheets', list.length)
    },
  })
  return { list, isDate1904 }
}

async function readStrings(file: XlsxPackage): Promise<string[]> {
  const strings: string[] = []
  let chars = 0
  let current = ''
  let inText = false
  let phonetic = 0
  await readPart(file, 'xl/sharedStrings.xml', {
    open: (name) => {
      if (name === 'si') current = ''
      if (name === 'rPh') phonetic += 1
      inText = name === 't' && phonetic === 0
    },
    text: (text) => {
      if (inText) current = appendText(current, text)
    },
    close: (name) => {
      inText = false
      if (name === 'rPh') phonetic -= 1
      if (name !== 'si') return
      strings.push(readEscapes(current))
      chars += Math.max(current.length, LEAST_CHARS)
      checkLimit('workbookCharacters', chars)
    },
  })
  return strings
}

/** Adds a piece of text to a cell. Throws LimitProblem. */
export function appendText(text: string, piece: string, baris?: number): string {
  if (text.length + piece.length > LIMITS.cellCharacters)
    throw new LimitProblem('cellCharacters', baris === undefined ? {} : { baris })
  return text + piece
}

/** Excel writes a carriage return as _x000D_. */
export function readEscapes(text: string): string {
  return text.includes('_x000D_') ? text.replaceAll('_x000D_', '') : text
}

/** Which cell styles show a number as a date. */
async function readDateStyles(file: XlsxPackage): Promise<Set<number>> {
  const dateFormats = new Set<string>()
  const styles = new Set<number>()
  let inCellXfs = false
  let style = 0
  await readPart(file, 'xl/styles.xml', {
    open: (name, { numFmtId = '', formatCode = '' }) => {
      if (name === 'numFmt' && isDateFormat(formatCode))
        checkLimit('listItems', dateFormats.add(numFmtId).size)
      if (name === 'cellXfs') inCellXfs = true
      if (name !== 'xf' || !inCellXfs) return
      if (isBuiltInDate(Number(numFmtId)) || dateFormats.has(numFmtId)) styles.add(style)
      style += 1
      checkLimit('workbookCells', style)
    },
    close: (name) => {
      if (name === 'cellXfs') inCellXfs = false
    },
  })
  return styles
}

function isBuiltInDate(id: number): boolean {
  return (id >= 14 && id <= 17) || id === 22 || (id >= 27 && id <= 36) || (id >= 50 && id <= 58)
}

/**
 * Some programs write 3204092005 as 3.204092005E9 and 7 as 7.0. Both are written out as the same whole number. From
 * 10^15 on the text is not changed, because there a spreadsheet has already lost digits (KODE.md, "The whole file is
 * refused").
 */
export function plainNumber(value: string): string {
  if (DIGITS.test(value)) return value
  const number = Number(value)
  return Number.isInteger(number) && Math.abs(number) < LOSSLESS ? String(number) : value
}
