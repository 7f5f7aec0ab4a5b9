import { metresBetween, type Position } from '../../platform/lib/fields/position.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { type Bentuk, boxOf, metresOutside } from './bentuk.ts'

/** Nearer than this, a point makes no map too small to read. */
const NEAR_M = 1_500
/** Times the distance within which half of the houses lie. */
const SPREAD = 5

/**
 * The points that a village's map is not fitted to: those far outside its boundary, or without one far from most of the
 * others.
 */
export function findStrays<P extends Position>(bentuk: Bentuk | null, points: readonly P[]): Set<P> {
  if (bentuk !== null) {
    const { west, south, east, north } = boxOf(bentuk)
    const size_m = metresBetween({ lintang: south, bujur: west }, { lintang: north, bujur: east })
    const most_m = Math.max(NEAR_M, size_m / 2)
    return new Set(points.filter(({ bujur, lintang }) => metresOutside(bentuk, [bujur, lintang]) > most_m))
  }
  const sums = points.map((one) => sumBy(points, (other) => metresBetween(one, other)))
  const middle = points[sums.indexOf(Math.min(...sums))]
  if (!middle) return new Set()
  const distances = points.map((one) => metresBetween(middle, one)).toSorted((a, b) => a - b)
  const most_m = Math.max(NEAR_M, SPREAD * (distances[Math.floor((points.length - 1) / 2)] ?? 0))
  return new Set(points.filter((one) => metresBetween(middle, one) > most_m))
}
