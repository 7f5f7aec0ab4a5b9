import { isSearched, type SearchField } from './blind-index.ts'
import { remember } from './derive.ts'
import type { Keystore } from './keys.ts'

const MOST = 50_000

/**
 * Wraps a keystore with a cache of the indexes that people and families are found by, for one long task that computes
 * the same ones many times. Do not keep it longer than the task, because the cache contains NIKs.
 */
export function rememberBlindIndex(keystore: Keystore): Keystore {
  // a map for each field spares a new text for each look
  const knownOf = remember(() => new Map<string, Buffer[]>())
  const blindIndexes = (field: SearchField, value: string) => {
    // hardly two people share it
    if (field === 'lahir_nama') return keystore.blindIndexes(field, value)
    const known = knownOf(field)
    const before = known.get(value)
    if (before?.[0] && !keystore.isOldIndex(before[0])) return before
    if (known.size >= MOST) known.clear()
    const made = keystore.blindIndexes(field, value)
    known.set(value, made)
    return made
  }
  return {
    ...keystore,
    blindIndexes,
    blindIndex: (field, value) =>
      (isSearched(field) ? blindIndexes(field, value)[0] : undefined) ?? keystore.blindIndex(field, value),
  }
}
