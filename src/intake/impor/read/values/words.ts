import { oncePerCell } from '../../../../platform/lib/formats/table/cell-values.ts'
import { readOptionalCell, wordKey } from '../../../../core/penduduk/cells/cell.ts'
import type { RelationCodes } from '../../../../core/penduduk/cells/code-tables.ts'
import type { Tujuan } from '../../check/check-types.ts'
import { BIT, wordBitOf } from './codes.ts'
import { type Kolom, kolomOf } from '../../../../core/table/vocabulary/column-names.ts'
import { readExtraColumns } from '../layout/extra-columns.ts'
import { readHeader } from '../../../../core/table/vocabulary/header.ts'
import { readPresence } from '../../../../core/table/vocabulary/mark-words.ts'
import { CODED, isWordColumn, type WordColumn } from './word-columns.ts'
import { type Step, columnStep } from '../layout/layout-cells.ts'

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
const LONGEST_WORD = 100

interface Watched {
  at: number
  /** Its bit in a row's own codes, when the check of the row tells already; else 0. */
  told: number
  /** Its bit among the word codes; else 0. */
  bit: number
  /** By the raw cell; null for one that is understood. */
  judge: (raw: string) => UnknownWord | null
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
      const { kode } = CODED[kolom]
      const [told, bit] = kode === null ? [0, 0] : [bits[kode] ?? 0, wordBitOf(kode)]
      return [{ at, told, bit, ...wordJudge(kolom, kamus) }]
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
      const word = column.judge(raw)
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

function wordJudge(kolom: WordColumn, kamus: RelationCodes): Pick<Watched, 'judge' | 'unknown'> {
  const knows = CODED[kolom].knows(kamus)
  const unknown = new Map<string, UnknownWord>()
  const judge = oncePerCell((raw) => {
    const cell = readOptionalCell(raw)
    if (cell === '' || knows(cell)) return null
    const kata = cell.slice(0, LONGEST_WORD)
    const word = unknown.get(keyOf(kata)) ?? {
      kolom,
      kata,
      jumlah: 0,
      baris: [],
      akibat: CODED[kolom].akibat,
    }
    if (unknown.size < MOST_WORDS) unknown.set(keyOf(kata), word)
    return word
  })
  return { judge, unknown }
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
export function wordReplacer(kolom: readonly (Kolom | '')[], kata: WordMap): Step | null {
  const readers = kolom.map((one) => {
    const words = Object.entries((isWordColumn(one) && kata[one]) || {})
    const meant = new Map(words.map(([word, value]) => [keyOf(word), value]))
    return meant.size > 0 && ((cell: string) => meant.get(keyOf(cell)) ?? cell)
  })
  return columnStep(readers)
}

/** Is this a word, not a number, for being alive, dead or gone? */
export function isStatusWord(cell: string): boolean {
  return /\p{L}/u.test(cell) && readPresence(readOptionalCell(cell) || '?') !== null
}
