import simplify from 'simplify-js'
import { sumBy } from '../../platform/lib/sum.ts'

/** Longitude, then latitude, in degrees. */
export type Point = readonly [bujur: number, lintang: number]
type Ring = readonly Point[]
/** The coordinates of a GeoJSON MultiPolygon: for each part its outline, then its holes. */
export type Bentuk = readonly (readonly Ring[])[]

export interface Box {
  west: number
  south: number
  east: number
  north: number
}

/** A degree of latitude. So near the equator, one of longitude is at most 2% shorter. */
const DEGREE_M = 111_000
/** About one metre. */
const DECIMALS = 5
const SMALLEST_RING = 4

export function boxOf(bentuk: Bentuk): Box {
  const box = { west: Infinity, south: Infinity, east: -Infinity, north: -Infinity }
  for (const ring of bentuk.flat())
    for (const [x, y] of ring) {
      box.west = Math.min(box.west, x)
      box.east = Math.max(box.east, x)
      box.south = Math.min(box.south, y)
      box.north = Math.max(box.north, y)
    }
  return box
}

/**
 * Without the points that change the line by less than `tolerance` degrees, and without islets and holes that then have
 * no area. Rings are closed and turn as RFC 7946 asks. Empty when nothing is left.
 */
export function thinOut(bentuk: Bentuk, tolerance: number): Bentuk {
  return bentuk.flatMap((rings) => {
    const [outline = [], ...holes] = rings.map((ring, n) => thinRing(ring, tolerance, n === 0))
    return outline.length === 0 ? [] : [[outline, ...holes.filter((ring) => ring.length > 0)]]
  })
}

function thinRing(ring: Ring, tolerance: number, isOutline: boolean): Ring {
  const points = [...ring, ...ring.slice(0, 1)].map(([x, y]) => ({ x, y }))
  const round = (degrees: number) => Number(degrees.toFixed(DECIMALS))
  const kept = simplify(points, tolerance).map(({ x, y }): Point => [round(x), round(y)])
  const area = sumBy(sidesOf(kept), ([a, b]) => (a[0] - b[0]) * (a[1] + b[1]))
  if (kept.length < SMALLEST_RING || area === 0) return []
  return area > 0 === isOutline ? kept : kept.toReversed()
}

/** How many metres a point lies outside a shape; 0 inside it. */
export function metresOutside(bentuk: Bentuk, [x, y]: Point): number {
  const sides = bentuk.flat().flatMap(sidesOf)
  const crossed = sides.filter(
    ([a, b]) => a[1] > y !== b[1] > y && x < a[0] + ((y - a[1]) * (b[0] - a[0])) / (b[1] - a[1]),
  )
  if (crossed.length % 2 === 1) return 0
  const distances = sides.map(([a, b]) => {
    const [dx, dy] = [b[0] - a[0], b[1] - a[1]]
    const along = ((x - a[0]) * dx + (y - a[1]) * dy) / (dx * dx + dy * dy || 1)
    const share = Math.min(1, Math.max(0, along))
    return Math.hypot(x - a[0] - share * dx, y - a[1] - share * dy)
  })
  return DEGREE_M * distances.reduce((least, one) => Math.min(least, one), Infinity)
}

function sidesOf(ring: Ring): (readonly [Point, Point])[] {
  return ring.slice(1).map((point, n) => [ring[n] ?? point, point])
}
