import { checkLimit, LIMITS, LimitProblem } from '../../limits.ts'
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
  /** The shared texts of which a part is struck through. */
  struckStrings: ReadonlySet<number>
  isStruck(style: string | undefined): boolean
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
  const { dateStyles, struckStyles } = await readStyles(file)
  const isDate = (style: string | undefined) => dateStyles.has(Number(style ?? 0))
  return {
    sheets,
    ...(await readStrings(file)),
    isStruck: (style) => struckStyles.size > 0 && struckStyles.has(Number(style ?? 0)),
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

async function readStrings(file: XlsxPackage): Promise<Pick<Workbook, 'strings' | 'struckStrings'>> {
  const strings: string[] = []
  const struckStrings = new Set<number>()
  let inStruckRun = false
  let chars = 0
  let current = ''
  let inText = false
  let phonetic = 0
  await readPart(file, 'xl/sharedStrings.xml', {
    open: (name, { val }) => {
      if (name === 'si') current = ''
      if (name === 'strike') inStruckRun = isOn(val)
      if (name === 'rPh') phonetic += 1
      inText = name === 't' && phonetic === 0
    },
    text: (text) => {
      if (inText) current = appendText(current, text)
      if (inText && inStruckRun && text.trim() !== '') struckStrings.add(strings.length)
    },
    close: (name) => {
      inText = false
      if (name === 'r') inStruckRun = false
      if (name === 'rPh') phonetic -= 1
      if (name !== 'si') return
      strings.push(readEscapes(current))
      chars += Math.max(current.length, LEAST_CHARS)
      checkLimit('workbookCharacters', chars)
    },
  })
  return { strings, struckStrings }
}

/** A property of a font holds unless its `val` denies it. */
export function isOn(val: string | undefined): boolean {
  return val !== '0' && val !== 'false'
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

/** Which cell styles show a number as a date, and which strike their text through. */
async function readStyles(file: XlsxPackage): Promise<Record<'dateStyles' | 'struckStyles', Set<number>>> {
  const dateFormats = new Set<string>()
  const dateStyles = new Set<number>()
  const struckStyles = new Set<number>()
  const struckFonts = new Set<number>()
  let inFonts = false
  let font = -1
  let inCellXfs = false
  let style = 0
  await readPart(file, 'xl/styles.xml', {
    open: (name, { numFmtId = '', formatCode = '', fontId = '0', val }) => {
      if (name === 'fonts') inFonts = true
      if (name === 'font' && inFonts) font += 1
      if (name === 'strike' && inFonts && isOn(val)) checkLimit('workbookCells', struckFonts.add(font).size)
      if (name === 'numFmt' && isDateFormat(formatCode))
        checkLimit('listItems', dateFormats.add(numFmtId).size)
      if (name === 'cellXfs') inCellXfs = true
      if (name !== 'xf' || !inCellXfs) return
      if (isBuiltInDate(Number(numFmtId)) || dateFormats.has(numFmtId)) dateStyles.add(style)
      if (struckFonts.has(Number(fontId))) struckStyles.add(style)
      style += 1
      checkLimit('workbookCells', style)
    },
    close: (name) => {
      if (name === 'cellXfs') inCellXfs = false
      if (name === 'fonts') inFonts = false
    },
  })
  return { dateStyles, struckStyles }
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
