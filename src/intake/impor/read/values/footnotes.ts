import type { FileRecord } from '../../../../platform/lib/formats/csv/csv-file.ts'

/** The column that carries a footnote's mark, and the footnote; '' if it was not found. */
interface Footnote {
  at: number
  text: string
}

const MARK = String.raw`\(?(\*{1,3}|[¹²³†]|\d(?=\)))\)?`
const NOTE = new RegExp(String.raw`^(?:[\p{L}. ]+:)?\s*${MARK}[\s:=]*\p{L}`, 'u')
/** Further stars are a mask, "(RT 1)" is a bracket, and "1)" alone counts the rows. */
const MARKED = new RegExp(String.raw`^(?!\(?\d+\))[^*(]*?${MARK}$`)
/** Most cells end otherwise, and this is all that they cost. */
const HINT = /[*)¹²³†]\s*$/

/** Returns a function that finds a row's mark. Only "*)" is one without its footnote, which may stand below the sample. */
export function footnoteFinder(sample: readonly FileRecord[]): (cells: readonly string[]) => Footnote | null {
  const notes = new Map<string, string>()
  for (const { cells } of sample) {
    const text = cells.join(' ').trim()
    const mark = NOTE.exec(text)?.[1]
    if (mark) notes.set(mark, text)
  }
  return (cells) => {
    for (const [at, cell] of cells.entries()) {
      const mark = HINT.test(cell) && MARKED.exec(cell.trim())?.[1]
      if (mark && (notes.has(mark) || cell.includes('*)'))) return { at, text: notes.get(mark) ?? '' }
    }
    return null
  }
}
