import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import { isSixteenDigits } from '../../platform/lib/fields/nik.ts'
import { SAMPLE } from './table-layout.ts'
import { textOf } from './table-titles.ts'
import { hashWord } from './table-words.ts'

/** What a mark refers to. `text` is '' if that was not found. `parameter` says whether its rows are read. */
export interface Footnote {
  text: string
  parameter: string
  /** Without a mark: a note, a bracket beside a name, or all further brackets. */
  kind?: 'catatan' | 'kurung' | 'lain' | undefined
}

/** `at`: the cell that carries the mark. */
export type Mark = Footnote & { at: number }

const MARK = String.raw`\(?(\*{1,3}|[¹²³†]|\d(?=\)))\)?`
const NOTE = new RegExp(String.raw`^(?:[\p{L}. ]+:)?\s*${MARK}[\s:=]*(?=\p{L})`, 'u')
const NEXT_NOTE = / (?=\*{1,3}\))/
/** Further stars are a mask, "(RT 1)" is a bracket, and "1)" alone counts the rows. */
const MARKED = new RegExp(String.raw`^(?!\(?\d+\))[^*(]*?${MARK}$`)
/** Neither "m²" nor a masked number, nor a name with most of its letters masked. */
const AFTER_WORD = new RegExp(String.raw`\p{L}{3} ?(?!\*{3})${MARK}$`, 'u')
const LAST_MARK = new RegExp(`${MARK}$`)
const DIGIT_ZERO = 0x30
const LETTER_Z = 0x7a
const LAST_SIGNS = new Set(Array.from('*)¹²³†', (sign) => sign.charCodeAt(0)))
export const MOST_NOTES = 1_000
const NOT_FOUND: Footnote = { text: '', parameter: 'saring.kaki' }

/** The footnotes of one sheet. */
export class Footnotes {
  readonly notes: (Footnote & { mark: string; baris: number })[] = []
  /** The sheet goes on below its sample, and its footnotes may stand there. */
  readonly #isCut: boolean

  constructor(sample: readonly FileRecord[] = []) {
    this.#isCut = sample.length >= SAMPLE
    for (const record of sample) this.see(record)
  }

  see(record: FileRecord): void {
    if (this.notes.length >= MOST_NOTES || record.cells.some(isSixteenDigits)) return
    const whole = textOf(record)
    for (const text of NOTE.test(whole) ? whole.split(NEXT_NOTE) : []) {
      const mark = NOTE.exec(text)?.[1]
      if (mark) this.notes.push({ ...footnoteOf(text), mark, baris: record.baris })
    }
  }

  /** Each printed page may have its own footnote. "*)" is a mark also without one. */
  find({ cells, baris }: FileRecord): Mark | null {
    if (!cells.some(mayBeMarked)) return null
    for (const [at, cell] of cells.entries()) {
      const mark = MARKED.exec(cell.trim())?.[1]
      if (!mark) continue
      const same = this.notes.filter((one) => one.mark === mark)
      const { text, parameter } = same.find((one) => one.baris >= baris) ?? same.at(-1) ?? NOT_FOUND
      const mayFollow = this.#isCut && AFTER_WORD.test(cell.trim())
      if (text !== '' || mayFollow || cell.includes('*)')) return { at, text, parameter }
    }
    return null
  }

  /** A name without its mark. Stars that no footnote explains may be a mask, and stay. */
  unmark(cell: string): string {
    const mark = this.find({ cells: [cell], baris: 0 })
    const isMask = !mark?.text && /\S\*$/.test(cell.trim())
    return mark && !isMask ? cell.trim().replace(LAST_MARK, '').trimEnd() : cell
  }
}

/** Most cells end otherwise, and this is all that they cost. */
export function mayBeMarked(cell: string): boolean {
  const last = cell === '' ? DIGIT_ZERO : cell.charCodeAt(cell.length - 1)
  if (last >= DIGIT_ZERO && last <= LETTER_Z) return false
  const text = cell.trimEnd()
  return text !== '' && LAST_SIGNS.has(text.charCodeAt(text.length - 1))
}

export function withoutMark(footnote: string): string {
  return footnote.replace(NOTE, '')
}

export function footnoteOf(text: string, kind?: Footnote['kind']): Footnote {
  return { text, kind, parameter: `${NOT_FOUND.parameter}.${hashWord(kind ? text : withoutMark(text))}` }
}
