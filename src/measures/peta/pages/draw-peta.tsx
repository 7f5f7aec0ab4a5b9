import type { VNode } from 'preact'
import { type Bentuk, boxOf, type Point, thinOut } from '../bentuk.ts'
import { placeLabels, type Wanted } from './place-labels.ts'

/** A region on a map. `value` is null where it is too small to show. */
export interface Area {
  nama: string
  text: string
  value: number | null
  /** Where only a range is sure, `value` is its middle, and no figure. */
  range?: { bawah: number; atas: number }
  /** Null for a region that was not counted. */
  href: string | null
  bentuk: Bentuk | null
  /** Its name on the map, if shorter than `nama`. */
  label?: string
  /** Its figure is of these parts only, so the rest of it stays blank. Empty when they have no shapes. */
  covered?: Bentuk | undefined
}

/** The areas whose values lie between two published ones. */
export interface Shade {
  least: number
  most: number
  fill: string
}

/** Light to dark. The map has its own ground, so it reads the same on dark pages and as a picture. */
const FILLS = ['#d3e5f5', '#97bfe4', '#5a98cf', '#1f69ad', '#0a3561']
export const HIDDEN_FILL = 'url(#arsir)'
export const UNCOUNTED_FILL = '#fff'
const [WIDTH, MOST_HEIGHT, MARGIN] = [1000, 760, 12]
/** In units of the drawing, which are at most about a pixel. */
const TOLERANCE = 0.6
/** The size of names, for about 11 pixels on a telephone and 14 on a desk. The style sheet shows one of the two. */
const LETTERS = { sempit: 34, lebar: 16 } as const
/** Of more counted places than these, only those are named that have room for it. */
const MOST_NEEDED = 12

/** Up to five shades, each for about as many different values. */
export function shadesOf(areas: readonly Area[]): Shade[] {
  const values = [...new Set(areas.flatMap(({ value }) => value ?? []))].toSorted((a, b) => a - b)
  const count = Math.min(FILLS.length, values.length)
  const groups = Map.groupBy(values, (_, n) => Math.floor((n * count) / values.length))
  return [...groups].map(([n, own]) => ({
    least: Math.min(...own),
    most: Math.max(...own),
    fill: FILLS[count === 1 ? 2 : Math.round((n * (FILLS.length - 1)) / (count - 1))] ?? HIDDEN_FILL,
  }))
}

/**
 * Shaded regions. Their links are for the pointer: the table beside the map has the same for keyboards and screen
 * readers. `picture`: a file of its own, without links, and with a note in it.
 */
export function drawPeta(areas: readonly Area[], picture?: { note: string }): VNode {
  const box = boxOf(areas.flatMap(({ bentuk }) => bentuk ?? []))
  const [wide, high] = [box.east - box.west, box.north - box.south]
  const scale = Math.min((WIDTH - 2 * MARGIN) / wide, (MOST_HEIGHT - 2 * MARGIN) / high)
  const [left, height] = [(WIDTH - wide * scale) / 2, Math.round(high * scale + 2 * MARGIN)]
  const place = ([x, y]: readonly [number, number]) =>
    [Math.round(left + (x - box.west) * scale), Math.round(MARGIN + (box.north - y) * scale)] as const
  const shades = shadesOf(areas)
  const ringsOf = (bentuk: Bentuk) => {
    const thin = thinOut(bentuk, TOLERANCE / scale)
    return (thin.length > 0 ? thin : bentuk).flat().map((ring) => ring.map(place))
  }
  const shapes = areas.flatMap((area) => {
    const whole = area.bentuk && ringsOf(area.bentuk)
    return whole ? [{ ...area, whole, own: area.covered ? ringsOf(area.covered) : whole }] : []
  })
  const drawn = shapes.map(({ nama, text, value, href, covered, whole, own }) => {
    const shade = shades.find(({ most }) => value !== null && value <= most)
    const fill = shade?.fill ?? (href === null ? UNCOUNTED_FILL : HIDDEN_FILL)
    const title = !picture && <title>{`${nama}: ${text}`}</title>
    const path = (
      <>
        {covered && (
          <path d={whole.map(pathOfRing).join('')} fill={UNCOUNTED_FILL}>
            {title}
          </path>
        )}
        {own.length > 0 && (
          <path d={own.map(pathOfRing).join('')} fill={fill}>
            {title}
          </path>
        )}
      </>
    )
    return href === null || picture ? (
      path
    ) : (
      <a href={href} tabindex={-1}>
        {path}
      </a>
    )
  })
  return (
    <svg xmlns="http://www.w3.org/2000/svg" viewBox={`0 0 ${WIDTH} ${height}`} aria-hidden="true">
      <pattern id="arsir" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <path d="M0 0h6v6H0z" fill="#e4e4e1" />
        <path d="M0 0h1.5v6H0z" fill="#9a9a96" />
      </pattern>
      <rect width="100%" height="100%" rx="10" fill="#f6f7f9" />
      <g stroke="#39424e" stroke-width="0.6" stroke-linejoin="round" fill-rule="evenodd">
        {drawn}
      </g>
      <Names wanted={listNames(shapes)} height={height} note={picture?.note} />
    </svg>
  )
}

type Rings = Wanted['rings']

/** Counted places go first, those with the highest figure before the others. */
function listNames(shapes: readonly (Area & { whole: Rings; own: Rings })[]): Wanted[] {
  const isFew = shapes.filter(({ href }) => href !== null).length <= MOST_NEEDED
  const rank = ({ href, value }: Area) => (href === null ? -2 : (value ?? -1))
  return shapes
    .toSorted((a, b) => rank(b) - rank(a))
    .map(({ nama, label = nama, href, whole, own }) => ({
      text: label.replace(/^Kabupaten /, ''),
      rings: own.length > 0 ? own : whole,
      isNeeded: isFew && href !== null,
    }))
}

/** `note`: of a picture, which has no style sheet and so only the large names. */
function Names({
  wanted,
  height,
  note,
}: {
  wanted: readonly Wanted[]
  height: number
  note: string | undefined
}) {
  const layers = Object.entries(LETTERS).slice(0, note === undefined ? undefined : 1)
  const room: Point = [WIDTH, note ? height - 2 * LETTERS.sempit : height]
  return (
    <g
      font-family="sans-serif"
      fill="#16191d"
      stroke="#fff"
      stroke-linejoin="round"
      paint-order="stroke"
      pointer-events="none"
    >
      {layers.map(([name, size]) => (
        <g class={`peta__${name}`} font-size={size} stroke-width={size / 4} text-anchor="middle">
          {placeLabels(wanted, size, room).map(({ text, x, y, width, height: high, from }) => (
            <>
              {from && (
                <path
                  d={`M${from.join(' ')}V${Math.round(y + (y < from[1] ? high : -high) / 2)}`}
                  stroke="#16191d"
                  stroke-width={size / 12}
                />
              )}
              <text x={x} y={y + Math.round(size / 3)} textLength={width}>
                {text}
              </text>
            </>
          ))}
        </g>
      ))}
      {note && (
        <text x={MARGIN} y={height - MARGIN} font-size="28" stroke-width="6">
          {note}
        </text>
      )}
    </g>
  )
}

/** Steps from point to point, which are short and pack well. */
function pathOfRing(points: readonly (readonly [number, number])[]): string {
  const steps = points
    .slice(1, -1)
    .map(([x, y], n) => `${x - (points[n]?.[0] ?? 0)} ${y - (points[n]?.[1] ?? 0)}`)
  const moves = steps.filter((step) => step !== '0 0').join(' ')
  return moves === '' ? '' : `M${points[0]?.join(' ')}l${moves.replaceAll(' -', '-')}z`
}
