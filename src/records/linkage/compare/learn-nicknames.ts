import { type DataPadan, dictionaryOf } from '../columns/records.ts'
import { hasWords } from '../columns/field-kinds.ts'
import { Vocabulary } from '../columns/vocabulary.ts'
import type { Comparator } from './comparators.ts'
import type { TrainingSample } from '../training/choose-rules.ts'
import { levelOf, TEXT } from './levels.ts'
import type { AliasTexts } from '../workers/task.ts'

/** A text pair must be seen with at least this many different people. */
const LEAST_PEOPLE = 3
/** It must also occur this many times more often than by chance. */
const ABOVE_CHANCE = 8
const MAX_SEBUTAN = 3_000

interface Tally {
  a: number
  b: number
  people: Set<number>
}

/**
 * Learns texts that mean the same although they look different (Bob, Robert; a part of a town and the town). It
 * learns from pairs that other columns identify as one person. A text pair must be seen with at least three people
 * and far more often than by chance. It needs no labels.
 */
export function learnSebutan(
  data: DataPadan,
  comparator: Comparator,
  contoh: readonly TrainingSample[],
): AliasTexts {
  const people = groupPeople(data, contoh)
  return data.kolom.map(({ jenis }, at) => {
    if (!hasWords(jenis)) return []
    const outside = contoh.filter(({ kolom }) => !kolom.includes(at))
    return learnColumn(data, comparator, at, outside, people)
  })
}

/** Groups the records that the pairs connect: gives all records of a person the same record number. */
function groupPeople(data: DataPadan, contoh: readonly TrainingSample[]): Int32Array {
  const parent = Int32Array.from({ length: data.n }, (_, i) => i)
  const find = (record: number): number => {
    let root = record
    while ((parent[root] ?? root) !== root) root = parent[root] ?? root
    parent[record] = root
    return root
  }
  for (const { a, b } of contoh) parent[find(a)] = find(b)
  for (let record = 0; record < data.n; record += 1) parent[record] = find(record)
  return parent
}

function learnColumn(
  data: DataPadan,
  comparator: Comparator,
  at: number,
  pairs: readonly TrainingSample[],
  people: Int32Array,
): [string, string][] {
  const isNama = data.kolom[at]?.jenis === 'nama'
  const kamus = dictionaryOf(data, at)
  const step = data.kolom.length
  const seen = new Map<number, number>()
  const tallies = new Map<number, Tally>()
  for (const { a, b } of pairs) {
    const [x, y] = [data.rows[a * step + at] ?? 0, data.rows[b * step + at] ?? 0]
    if (x === 0 || y === 0) continue
    const odd: [number, number] | null = isNama ? oddWords(kamus.awal, kamus.isi, x, y) : [x, y]
    for (const text of odd ?? []) seen.set(text, (seen.get(text) ?? 0) + 1)
    if (x === y || !odd) continue
    const [p, q] = odd[0] < odd[1] ? odd : [odd[1], odd[0]]
    const known = isNama ? comparator.isRelatedWord(at, p, q) : isNearText(comparator.compareValues(at, x, y))
    if (known) continue
    const key = p * 0x4000000 + q
    const tally = tallies.get(key) ?? { a: p, b: q, people: new Set() }
    tallies.set(key, tally)
    tally.people.add(people[a] ?? a)
  }
  const isUsual = ({ a, b, people: who }: Tally) => {
    const chance = (2 * (seen.get(a) ?? 0) * (seen.get(b) ?? 0)) / (4 * Math.max(1, pairs.length))
    return who.size >= LEAST_PEOPLE && who.size >= ABOVE_CHANCE * chance
  }
  const reader = new Vocabulary(isNama ? kamus.kata : kamus.nilai)
  return [...tallies.values()]
    .filter(isUsual)
    .toSorted((p, q) => q.people.size - p.people.size || p.a - q.a || p.b - q.b)
    .slice(0, MAX_SEBUTAN)
    .map(({ a, b }) => [reader.text(a), reader.text(b)])
}

function isNearText(code: number): boolean {
  return levelOf(code) <= TEXT.bagian
}

/** The single word of each name that the other name does not have; null when there is none or more than one. */
function oddWords(awal: Int32Array, isi: Int32Array, x: number, y: number): [number, number] | null {
  const wordsX = [...isi.subarray(awal[x], awal[x + 1])]
  const wordsY = [...isi.subarray(awal[y], awal[y + 1])]
  const [restX, restY] = [
    wordsX.filter((w) => !wordsY.includes(w)),
    wordsY.filter((w) => !wordsX.includes(w)),
  ]
  const [one, other] = [restX[0], restY[0]]
  return restX.length === 1 && restY.length === 1 && one !== undefined && other !== undefined
    ? [one, other]
    : null
}
