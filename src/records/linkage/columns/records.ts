import type { Column } from './field-kinds.ts'
import type { DictionaryView } from './value-dictionary.ts'

/** All records of a set as rows of value numbers, in memory that threads share. */
export interface DataPadan {
  jenis: 'duplikat' | 'tautan'
  /** Number of records. For `tautan` the records of the first file come first; there are `batas` of them. */
  n: number
  batas: number
  kolom: (Column & { kelompok: string })[]
  /** Has n * kolom.length entries. */
  rows: Int32Array
  /** Dictionaries by name (`kelompok`). */
  kamus: Record<string, DictionaryView>
}

export function dictionaryOf(data: DataPadan, at: number): DictionaryView {
  const kamus = data.kamus[data.kolom[at]?.kelompok ?? '']
  if (!kamus) throw new RangeError(`column ${at} has no dictionary`)
  return kamus
}

/** Number of all possible pairs. */
export function countAllPairs({ jenis, n, batas }: DataPadan): number {
  return jenis === 'tautan' ? batas * (n - batas) : (n * (n - 1)) / 2
}

/**
 * Whether two records may be compared; `a` must be the lower index. For `tautan` they must come from different files.
 */
export function isAllowed({ jenis, batas }: DataPadan, a: number, b: number): boolean {
  return a !== b && (jenis === 'duplikat' || (a < batas && b >= batas))
}

/**
 * Random numbers with a seed (mulberry32), so that the same data give the same model. From 0 (inclusive) to 1
 * (exclusive).
 */
export function createRandom(seed: number): () => number {
  let state = seed | 0
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let z = Math.imul(state ^ (state >>> 15), 1 | state)
    z = (z + Math.imul(z ^ (z >>> 7), 61 | z)) ^ z
    return ((z ^ (z >>> 14)) >>> 0) / 4294967296
  }
}
