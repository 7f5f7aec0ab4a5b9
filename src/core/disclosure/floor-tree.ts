import { sumBy } from '../../platform/lib/sum.ts'
import type { Span } from './share.ts'
import { floorTens, SMALLEST } from './small-cells.ts'

/** The most that rounding down takes away. */
const ROOM = SMALLEST - 1

/** A count, or the sum of the counts in its parts. */
export interface CountTree {
  kode: string
  jumlah?: number
  parts?: readonly CountTree[]
}

/**
 * Rounds counts down to whole tens, with their sums, so that nobody can calculate more than the tens from all of them together: for
 * each count, all ten numbers from the published one on stay possible, whatever is known of its sums, of its neighbours and of this
 * program. A count of 1 to 9 is published as 0, like none.
 *
 * Why: the parts of a sum can be anything from the sum of their published numbers to 9 more for each of them. A sum that was rounded
 * down on its own could lie at the upper end of that, for example 90 over ten places that show 0: then each has 9. So a sum is never
 * published higher than what is left when one part loses all that rounding took from it. Every total within its ten can then be
 * reached whatever that part is, so the same holds for the sum that it is a part of.
 */
export function floorTree(tree: CountTree): Map<string, number> {
  const shown = new Map<string, number>()
  sumOf(tree, shown)
  return shown
}

/** The published top of a tree, and the most that it can be for a reader of all its published numbers. */
export function spanOfTree(tree: CountTree): Span {
  const shown = floorTree(tree)
  const mostOf = ({ kode, parts = [] }: CountTree): number => {
    const own = shown.get(kode) ?? 0
    const limit = sumBy(parts, (part) => (shown.get(part.kode) ?? 0) + ROOM) - ROOM
    return parts.length > 0 && own === floorTens(limit) ? sumBy(parts, mostOf) : own + ROOM
  }
  return [shown.get(tree.kode) ?? 0, mostOf(tree)]
}

/** The exact sum of a tree; writes down what may be published of it. */
function sumOf({ kode, jumlah = 0, parts = [] }: CountTree, shown: Map<string, number>): number {
  if (parts.length === 0) {
    shown.set(kode, floorTens(jumlah))
    return jumlah
  }
  let sum = 0
  let most = -ROOM
  for (const part of parts) {
    sum += sumOf(part, shown)
    most += (shown.get(part.kode) ?? 0) + ROOM
  }
  shown.set(kode, floorTens(Math.min(sum, most)))
  return sum
}
