import { sumBy } from '../../../platform/lib/sum.ts'

/** Of all officers together. */
const MOST_ITEMS = 50_000

/** Forgets the oldest entries until another may be added. In a large regency a few officers fill it, so the others must stay. */
export function makeRoom<Key, Kept>(byOfficer: Map<Key, Kept>, sizeOf: (kept: Kept) => number): void {
  let size = sumBy([...byOfficer.values()], sizeOf)
  for (const [key, kept] of byOfficer) {
    if (size < MOST_ITEMS) return
    byOfficer.delete(key)
    size -= sizeOf(kept)
  }
}
