import { normalizeNama, phoneticTokens, sortedNama } from './name.ts'

/** More people than this on one card or under one number are a crowd: a placeholder, or an institution. */
export const MOST_COMPARED = 50

interface Named {
  nama_lengkap: string | null
}

const indexes = new WeakMap<readonly Named[], Map<string | null, number[]>>()

/**
 * Those of these people whom it is worth comparing with a name. Of a crowd, only those whose name sounds the same or is hidden, and
 * at most one more than `MOST_COMPARED`: otherwise each of its rows would cost as much as the whole file. The list must not change.
 */
export function shortlistByName<P extends Named>(people: readonly P[], nama: string): readonly P[] {
  if (people.length <= MOST_COMPARED) return people
  if (nama === '') return people.slice(0, MOST_COMPARED + 1)
  const index = indexes.get(people) ?? indexNames(people)
  indexes.set(people, index)
  const keys = [...listKeys(nama), null]
  const places = new Set(keys.flatMap((key) => index.get(key)?.slice(0, MOST_COMPARED + 1) ?? []))
  return [...places].slice(0, MOST_COMPARED + 1).flatMap((at) => people[at] ?? [])
}

function indexNames(people: readonly Named[]): Map<string | null, number[]> {
  const index = new Map<string | null, number[]>()
  for (const [at, { nama_lengkap }] of people.entries())
    for (const key of nama_lengkap === null ? [null] : listKeys(nama_lengkap)) {
      const places = index.get(key) ?? []
      places.push(at)
      index.set(key, places)
    }
  return index
}

/** Its spelling, then its sound. */
function listKeys(nama: string): string[] {
  const { norm } = normalizeNama(nama)
  return [`=${norm}`, sortedNama(phoneticTokens(norm).join(' '))]
}
