import { sum } from '../../platform/lib/sum.ts'

/** Counts from 1 to 9 are not shown. */
export const SMALLEST = 10

/**
 * Rounds a count that changes daily down to a whole ten before it is published. The difference between two copies
 * then never gives the exact number of people added, and a count below ten shows as 0.
 */
export function floorTens(count: number): number {
  return Math.floor(count / SMALLEST) * SMALLEST
}

/**
 * Decides which counts of a list to hide, so that nobody can calculate a hidden one. The last count must be the sum
 * of the others.
 * 1. A count from 1 to 9 is hidden. Zero is shown, because it is about nobody.
 * 2. If any count is hidden, at least two are: otherwise the sum would reveal it.
 * 3. If the sum is shown, the hidden counts add up to ten or more.
 * Why this is safe: every hidden count is at least 1, so one more here and one less there is another possible list
 * with the same published counts. Lists may share counts like the levels of a tree (a province is a part of the
 * nation and the sum of its regencies): the change then continues in the next list and ends at its leaves. `before`
 * marks the counts that another list already hides.
 */
export function hideSmall(counts: readonly number[], before: readonly boolean[] = []): boolean[] {
  const hidden = counts.map((count, at) => count > 0 && (count < SMALLEST || before[at] === true))
  for (;;) {
    const own = counts.filter((_count, at) => hidden[at]).length
    if (own === 0) return hidden
    const parts = sum(counts.slice(0, -1).filter((_, at) => hidden[at]))
    const isSumShown = hidden.at(-1) === false
    if (own >= 2 && !(isSumShown && parts < SMALLEST)) return hidden
    const next = smallestShown(counts, hidden)
    if (next === null) return hidden // only zeros are left, so there is no second count to hide
    hidden[next] = true
  }
}

function smallestShown(counts: readonly number[], hidden: readonly boolean[]): number | null {
  const shown = [...counts.keys()].filter((at) => !hidden[at] && (counts[at] ?? 0) > 0)
  return shown.toSorted((a, b) => (counts[a] ?? 0) - (counts[b] ?? 0))[0] ?? null
}
