import { normalizeNama, phoneticTokens, sortedNama } from './name.ts'

/** More people than this on one card or under one number are a crowd: a placeholder, or an institution. */
export const MOST_COMPARED = 50

interface Named {
  nama_lengkap: string | null
}

/** Of a crowd in which nobody has a name, so many with the nearest ones. */
const MOST_NEAR = 10
const END_LETTERS = 3

/** Places in a list by keys of their names; null for a hidden name. */
type Index = ReadonlyMap<string | null, readonly number[]>

const indexes = new WeakMap<readonly Named[], Index>()

/**
 * Those of these people whom it is worth comparing with a name. Of a crowd, those whose name sounds the same, or else the nearest,
 * and those whose name is hidden. At most one more than `MOST_COMPARED`: otherwise each of its rows would cost as much as the whole
 * file. The list must not change.
 */
export function shortlistByName<P extends Named>(people: readonly P[], nama: string): readonly P[] {
  if (people.length <= MOST_COMPARED) return people
  if (nama === '') return people.slice(0, MOST_COMPARED + 1)
  const index = indexes.get(people) ?? indexNames(people)
  indexes.set(people, index)
  const { norm } = normalizeNama(nama)
  const same = listWholeKeys(norm).flatMap((key) => listPlaces(index, key))
  const places = new Set([...(same.length > 0 ? same : findNearest(index, norm)), ...listPlaces(index, null)])
  return [...places].slice(0, MOST_COMPARED + 1).flatMap((at) => people[at] ?? [])
}

function indexNames(people: readonly Named[]): Index {
  const index = new Map<string | null, number[]>()
  for (const [at, { nama_lengkap }] of people.entries()) {
    const norm = nama_lengkap === null ? null : normalizeNama(nama_lengkap).norm
    for (const key of norm === null ? [null] : [...listWholeKeys(norm), ...listPartKeys(norm)]) {
      const places = index.get(key) ?? []
      places.push(at)
      index.set(key, places)
    }
  }
  return index
}

function listPlaces(index: Index, key: string | null): readonly number[] {
  return index.get(key)?.slice(0, MOST_COMPARED + 1) ?? []
}

/** A shortened or misspelt name keeps some of its parts. The rarer a part is in the crowd, the more it counts. */
function findNearest(index: Index, norm: string): number[] {
  const scores = new Map<number, number>()
  for (const key of listPartKeys(norm))
    for (const at of listPlaces(index, key))
      scores.set(at, (scores.get(at) ?? 0) + 1 / (index.get(key)?.length ?? 1))
  return [...scores]
    .toSorted(([, a], [, b]) => b - a)
    .slice(0, MOST_NEAR)
    .map(([at]) => at)
}

/** Its spelling, then its sound. */
function listWholeKeys(norm: string): string[] {
  return [`=${norm}`, sortedNama(phoneticTokens(norm).join(' '))]
}

/** Each word, its beginning and its end. */
function listPartKeys(norm: string): Set<string> {
  const words = norm.split(' ').filter((word) => word.length >= END_LETTERS)
  return new Set(
    words.flatMap((word) => [`+${word}`, `<${word.slice(0, END_LETTERS)}`, `>${word.slice(-END_LETTERS)}`]),
  )
}
