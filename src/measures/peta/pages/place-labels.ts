import type { Point } from '../bentuk.ts'

/** A name that wants to stand on a shape. All lengths are in units of the drawing, with y downwards. */
export interface Wanted {
  text: string
  rings: readonly (readonly Point[])[]
  /** It may stand beside its shape, with a line to it; any other is left out when it does not fit inside. */
  isNeeded: boolean
}

/** `x`, `y`: the middle of its box. `from`: where its line begins, if it stands beside its shape. */
export interface Label {
  text: string
  x: number
  y: number
  width: number
  height: number
  from: Point | null
}

const LINE_HEIGHT = 1.25
/** A name may stick out of its shape a little. */
const OVERHANG = 1.25
/** A province can have thousands. */
const MOST_ISLANDS = 4
/** Steps aside, in widths and heights of the label, the nearest first. */
const BESIDE = [1, 2, 3].flatMap((far) =>
  [0, 0.5, -0.5].flatMap((across): Point[] => [
    [across, -1.2 * far],
    [across, 1.2 * far],
  ]),
)

/** As many of the names as fit in letters of this size without touching each other or the edge; the earlier ones go first. */
export function placeLabels(wanted: readonly Wanted[], size: number, [wide, high]: Point): Label[] {
  const placed: Label[] = []
  const spots = wanted.map(({ rings }) => findSpot(rings))
  // a label must not hide a small place that needs one too
  const small = spots.flatMap((spot, at) => (spot && wanted[at]?.isNeeded ? [spot] : []))
  for (const [at, { text, isNeeded }] of wanted.entries()) {
    const spot = spots[at]
    if (!spot) continue
    const [width, height] = [Math.round(size * widthOf(text)), size * LINE_HEIGHT]
    const label = (x: number, y: number, from: Point | null): Label => {
      const inside = Math.round(Math.min(Math.max(x, width / 2), wide - width / 2))
      return { text, x: inside, y: Math.round(y), width, height, from }
    }
    const steps = width <= spot.room * OVERHANG ? [0, -0.6, 0.6] : []
    const within = steps.filter((step) => Math.abs(step) * height * 2 < spot.depth)
    const found = [
      ...within.map((step) => label(spot.x, spot.y + step * height, null)),
      ...(isNeeded ? BESIDE : []).map(([x, y]) =>
        label(spot.x + x * width, spot.y + y * height, [spot.x, spot.y]),
      ),
    ].find(
      (one) =>
        one.y >= height / 2 &&
        one.y <= high - height / 2 &&
        !placed.some((other) => isTouching(one, other, size / 3)) &&
        !small.some((other) => other !== spot && isTouching(one, { ...other, width: 0, height: 0 }, 0)),
    )
    if (found) placed.push(found)
  }
  return placed
}

/** In sizes of the letters. The drawing stretches each name to this width, whatever font shows it. */
function widthOf(text: string): number {
  const count = (letters: RegExp) => text.match(letters)?.length ?? 0
  return 0.56 * text.length - 0.27 * count(/[ijlrtfI ./']/g) + 0.2 * count(/[mwA-HK-Z]/g)
}

type Box = Pick<Label, 'x' | 'y' | 'width' | 'height'>

function isTouching(a: Box, b: Box, gap: number): boolean {
  return (
    Math.abs(a.x - b.x) < (a.width + b.width) / 2 + gap && Math.abs(a.y - b.y) < (a.height + b.height) / 2
  )
}

/** The middle of a wide stretch of land near the middle of a shape: its centre of gravity may lie in the sea. */
function findSpot(rings: Wanted['rings']): { x: number; y: number; room: number; depth: number } | null {
  const sides = rings.flatMap((ring) => ring.slice(1).map((point, n) => [ring[n] ?? point, point] as const))
  const largest = rings.toSorted((a, b) => b.length - a.length).slice(0, MOST_ISLANDS)
  const stretches = largest.flatMap((ring) => {
    const heights = ring.map(([, y]) => y).toSorted((a, b) => a - b)
    const [top = 0, bottom = 0] = [heights[0], heights.at(-1)]
    return [0.5, 0.35, 0.65].flatMap((share) => {
      const y = top + (bottom - top) * share
      const crossed = sides
        .filter(([a, b]) => a[1] > y !== b[1] > y)
        .map(([a, b]) => a[0] + ((y - a[1]) * (b[0] - a[0])) / (b[1] - a[1]))
        .toSorted((a, b) => a - b)
      return crossed.flatMap((left, n) => {
        const room = (crossed[n + 1] ?? left) - left
        const weight = room * (share === 0.5 ? 1 : 0.7)
        return n % 2 === 0
          ? [{ x: Math.round(left + room / 2), y: Math.round(y), room, depth: bottom - top, weight }]
          : []
      })
    })
  })
  const [x, y] = rings[0]?.[0] ?? []
  const dot = x === undefined || y === undefined ? null : { x, y, room: 0, depth: 0 }
  return stretches.toSorted((a, b) => b.weight - a.weight)[0] ?? dot
}
