import { readOptionalCell, wordKey } from '../../../core/penduduk/cell.ts'
import type { RelationCodes } from '../../../core/penduduk/code-tables.ts'
import type { Tujuan } from '../check/check-types.ts'
import { BIT, wordBitOf } from './codes.ts'
import { type Kolom, kolomOf } from './column-names.ts'
import { readExtraColumns } from './extra-columns.ts'
import { readHeader } from './header.ts'
import { readPresence } from './mark-words.ts'
import { CODED, isWordColumn, type WordColumn } from './word-columns.ts'

/** What an officer says that a file's own words mean: column → word → a value of `choicesOf`. '' and '-' leave the cell empty. */
export type WordMap = Partial<Record<WordColumn, Record<string, string>>>

/** A word that was not understood, as it first stands in the file. */
export interface UnknownWord {
  kolom: WordColumn
  kata: string
  jumlah: number
  /** The first rows that have it. */
  baris: number[]
  /** What becomes of these rows unless the word is mapped. */
  akibat: string
}

const FIRST_ROWS = 20
/** A column with more unknown words is not the column that it was taken for. Each row still gets its finding. */
const MOST_WORDS = 200
const MOST_REMEMBERED = 10_000
const LONGEST_WORD = 100

interface Watched {
  kolom: WordColumn
  at: number
  /** Its bit in a row's own codes, when the check of the row tells already; else 0. */
  told: number
  /** Its bit among the word codes; else 0. */
  bit: number
  knows: (cell: string) => boolean
  /** By the raw cell; null for one that is understood. */
  seen: Map<string, UnknownWord | null>
  unknown: Map<string, UnknownWord>
}

/** Collects the words that are not understood in the coded columns of a file, whose head has our names. */
export class UnknownWords {
  readonly #watched: Watched[]

  constructor(head: readonly string[], kamus: RelationCodes, tujuan?: Tujuan) {
    const places: [string, number][] = [...Object.entries(readHeader(head) ?? {}), ...readExtraColumns(head)]
    const bits: Readonly<Record<string, number>> = BIT
    const isRead = (kolom: Kolom) => tujuan === undefined || kolomOf(tujuan).includes(kolom)
    this.#watched = places.flatMap(([kolom, at]): Watched[] => {
      if (at < 0 || !isWordColumn(kolom) || !isRead(kolom)) return []
      const { kode, knows } = CODED[kolom]
      const [told, bit] = [bits[kode] ?? 0, wordBitOf(kode)]
      return [{ kolom, at, told, bit, knows: knows(kamus), seen: new Map(), unknown: new Map() }]
    })
  }

  /**
   * Looks at a row, and returns its word codes as bits.
   * @param mask the row's own codes, if they are known: they save a second look at some columns
   */
  see(baris: number, cells: readonly string[], mask = -1): number {
    let bits = 0
    for (const column of this.#watched) {
      const raw = cells[column.at]
      if (!raw || (column.told !== 0 && !(mask & column.told))) continue
      let word = column.seen.get(raw)
      if (word === undefined) word = judge(column, raw)
      if (word === null) continue
      word.jumlah += 1
      if (word.baris.length < FIRST_ROWS) word.baris.push(baris)
      bits |= column.bit
    }
    return bits
  }

  /** By column, the most frequent first. */
  list(): UnknownWord[] {
    return this.#watched.flatMap(({ unknown }) => [...unknown.values()].sort((a, b) => b.jumlah - a.jumlah))
  }
}

function judge({ kolom, knows, seen, unknown }: Watched, raw: string): UnknownWord | null {
  const cell = readOptionalCell(raw)
  let word: UnknownWord | null = null
  if (cell !== '' && !knows(cell)) {
    const kata = cell.slice(0, LONGEST_WORD)
    word = unknown.get(keyOf(kata)) ?? { kolom, kata, jumlah: 0, baris: [], akibat: CODED[kolom].akibat }
    if (unknown.size < MOST_WORDS) unknown.set(keyOf(kata), word)
  }
  if (seen.size < MOST_REMEMBERED) seen.set(raw, word)
  return word
}

function keyOf(cell: string): string {
  return wordKey(readOptionalCell(cell).slice(0, LONGEST_WORD)).trim()
}

/** What a word of this column may be mapped to. An empty status would mean "alive", so that is no choice. */
export function choicesOf(kolom: WordColumn): { value: string; label: string }[] {
  const words = CODED[kolom].words.map((value) => ({ value, label: value }))
  return kolom === 'status_dasar' ? words : [...words, { value: '-', label: 'kosongkan' }]
}

/** Replaces the mapped words in a row's cells, in place. Null when no word is mapped. */
export function wordReplacer(
  kolom: readonly (Kolom | '')[],
  kata: WordMap,
): ((cells: string[]) => void) | null {
  const mapped = kolom.flatMap((one, at) => {
    const words = Object.entries((isWordColumn(one) && kata[one]) || {})
    return words.length > 0 ? [{ at, to: new Map(words.map(([word, value]) => [keyOf(word), value])) }] : []
  })
  if (mapped.length === 0) return null
  return (cells) => {
    for (const { at, to } of mapped) {
      const value = cells[at] ? to.get(keyOf(cells[at])) : undefined
      if (value !== undefined) cells[at] = value
    }
  }
}

/** Is this a word, not a number, for being alive, dead or gone? */
export function isStatusWord(cell: string): boolean {
  return /\p{L}/u.test(cell) && readPresence(readOptionalCell(cell) || '?') !== null
}
