import { hasWords, type Jenis, FACETS, facetsOf } from './field-kinds.ts'
import type { DictionaryView } from './value-dictionary.ts'
import { Vocabulary } from './vocabulary.ts'
import { MAX_Q, qOf } from '../compare/levels.ts'

/**
 * How common texts are in a column, as `q` (levels.ts). Texts that are not listed have the value `lain`. Part of the
 * model.
 */
export interface TableQ {
  lain: number
  q: Record<string, number>
}

export interface Frequencies {
  segi: TableQ[]
  kata: TableQ
}

/** A model file keeps at most this many texts per table, the most common ones. */
const KEPT = 12_000
/** Texts that occur less often than this are treated as rare texts, all with the same frequency. */
const LEAST = 3

const NO_TABLE: TableQ = { lain: MAX_Q, q: {} }

/** Counts the frequencies of a column; `ids` has the value number of each record. */
export function countFrequencies(jenis: Jenis, kamus: DictionaryView, ids: Int32Array): Frequencies {
  const counts = new Int32Array(kamus.nilai.size)
  for (const value of ids) counts[value] = (counts[value] ?? 0) + 1
  counts[0] = 0
  return {
    segi: countFacets(jenis, kamus, counts),
    kata: hasWords(jenis) ? countWords(kamus, counts) : NO_TABLE,
  }
}

/** False for personal numbers, which are never common, and for names, which are weighted word by word. */
function isCountedWhole(jenis: Jenis): boolean {
  return jenis !== 'nik' && jenis !== 'no_kk' && jenis !== 'nama'
}

function countFacets(jenis: Jenis, kamus: DictionaryView, counts: Int32Array): TableQ[] {
  if (!isCountedWhole(jenis)) return []
  const reader = new Vocabulary(kamus.nilai)
  const tables: Map<string, number>[] = []
  for (let value = 1; value < counts.length; value += 1) {
    const count = counts[value] ?? 0
    if (count === 0) continue
    for (const [i, text] of facetsOf(jenis, reader.text(value)).entries()) {
      const table = (tables[i] ??= new Map())
      table.set(text, (table.get(text) ?? 0) + count)
    }
  }
  return tables.map((table) => toTable(table))
}

function countWords(kamus: DictionaryView, counts: Int32Array): TableQ {
  const words = new Int32Array(kamus.kata.size)
  for (let value = 1; value < counts.length; value += 1) {
    const end = kamus.awal[value + 1] ?? 0
    for (let at = kamus.awal[value] ?? 0; at < end; at += 1) {
      const word = kamus.isi[at] ?? 0
      words[word] = (words[word] ?? 0) + (counts[value] ?? 0)
    }
  }
  const reader = new Vocabulary(kamus.kata)
  const table = new Map<string, number>()
  let [rare, rareTexts, values] = [0, 0, 0]
  for (const count of counts) values += count
  for (let word = 1; word < words.length; word += 1) {
    const count = words[word] ?? 0
    if (count >= LEAST) table.set(reader.text(word), count)
    else if (count > 0) {
      rare += count
      rareTexts += 1
    }
  }
  return toTable(table, values, rare, rareTexts)
}

function toTable(table: ReadonlyMap<string, number>, total = sumOf(table), rare = 0, rareTexts = 0): TableQ {
  const sorted = [...table].toSorted((a, b) => b[1] - a[1] || (a[0] < b[0] ? -1 : 1))
  const kept = sorted.filter(([, count], i) => count >= LEAST && i < KEPT)
  const others = sorted.slice(kept.length)
  const sum = others.reduce((part, [, count]) => part + count, rare)
  const texts = others.length + rareTexts
  const lain = qOf((texts > 0 ? sum / texts : 1) / Math.max(1, total))
  return { lain, q: Object.fromEntries(kept.map(([text, count]) => [text, qOf(count / total)])) }
}

function sumOf(table: ReadonlyMap<string, number>): number {
  let sum = 0
  for (const count of table.values()) sum += count
  return sum
}

/** Writes the q of each facet of each value in the dictionary, starting at value number `from`. */
export function readFacets(
  jenis: Jenis,
  { segi }: Frequencies,
  kamus: DictionaryView,
  into: Uint8Array,
  from: number,
): void {
  if (segi.length === 0) return
  const tables = segi.map(toMap)
  const reader = new Vocabulary(kamus.nilai)
  for (let value = Math.max(1, from); value < kamus.nilai.size; value += 1) {
    for (const [i, text] of facetsOf(jenis, reader.text(value)).entries()) {
      into[value * FACETS + i] = tables[i]?.get(text) ?? segi[i]?.lain ?? MAX_Q
    }
  }
}

/** Writes the q of each word in the dictionary, starting at word number `from`. */
export function readWords(
  { kata }: Frequencies,
  kamus: DictionaryView,
  into: Uint8Array,
  from: number,
): void {
  const table = toMap(kata)
  const reader = new Vocabulary(kamus.kata)
  for (let word = Math.max(1, from); word < kamus.kata.size; word += 1) {
    into[word] = table.get(reader.text(word)) ?? kata.lain
  }
}

const maps = new WeakMap<TableQ, Map<string, number>>()

function toMap(table: TableQ): Map<string, number> {
  const known = maps.get(table) ?? new Map(Object.entries(table.q))
  maps.set(table, known)
  return known
}
