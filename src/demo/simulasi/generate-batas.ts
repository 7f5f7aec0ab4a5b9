import { uuidBytes, uuidFrom } from '../../platform/lib/uuid.ts'
import { kodeInduk } from '../../core/wilayah/code.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { type NewBatas, type Origin, prepareBatas } from '../../measures/peta/batas-store.ts'
import type { Bentuk, Box, Point } from '../../measures/peta/bentuk.ts'
import { MAP } from '../../channels/open/angka/map.ts'
import { LAND } from './land.ts'

export const GENERATED: Origin = { sumber: 'Bentuk buatan', buatan: true }

/** The provinces' squares in degrees, so that all of them lie within Indonesia. */
const GRID = { west: 95, north: 6, wide: 3.3, high: 2.4, sea: 0.2 }
const POINTS_A_SIDE = 24
/** `pointIn` moves no point by more degrees. */
const MOST_BEND = 0.05

/** Invented shapes: all provinces and regencies, and the subdistricts and villages of these regencies. */
export function generateBatas(regencies: readonly string[]): NewBatas[] {
  return [...loadWilayah().values()]
    .filter(({ kode }) => kode.length <= 4 || regencies.includes(kode.slice(0, 4)))
    .flatMap(({ kode }) => prepareBatas(kode, generateBentuk(kode)) ?? [])
}

export function generateBentuk(kode: string): Bentuk {
  const box = cellOf(kode)
  const steps = Array.from({ length: POINTS_A_SIDE }, (_, n) => n / POINTS_A_SIDE)
  const ring = [
    ...steps.map((along) => pointIn(box, along, 0)),
    ...steps.map((along) => pointIn(box, 1, along)),
    ...steps.map((along) => pointIn(box, 1 - along, 1)),
    ...steps.map((along) => pointIn(box, 0, 1 - along)),
    pointIn(box, 0, 0),
  ]
  return [[kode.length > 4 ? ring.map(createLanding(kode)) : ring]]
}

/** A house in the invented shape of a village, as a visit writes it. It is the same for the same `key`. */
export function generateTitik(kode_desa: string, key: string): string {
  const [across = 0, up = 0] = [...uuidBytes(uuidFrom('titik', key))].map((byte) => 0.1 + (0.8 * byte) / 255)
  const [bujur, lintang] = createLanding(kode_desa)(pointIn(cellOf(kode_desa), across, up))
  return `${lintang.toFixed(3)}, ${bujur.toFixed(3)}`
}

/** Moves the points inside a regency from the grid, which is mostly sea, onto its province's land. A map shows one level only. */
function createLanding(kode: string): (point: Point) => Point {
  const { west, south, east, north } = cellOf(kode.slice(0, 4))
  const [bujur = 0, lintang = 0, side = 0] = LAND[kode.slice(0, 2)] ?? []
  const scale = side / (Math.max(east - west, north - south) + 2 * MOST_BEND)
  return ([x, y]) => [bujur + (x - (west + east) / 2) * scale, lintang + (y - (south + north) / 2) * scale]
}

/** A region's share of the cell of the region above it. */
function cellOf(kode: string): Box {
  const induk = kodeInduk(kode)
  if (induk !== null) {
    const siblings = loadWilayah().children(induk)
    return shareOut(
      cellOf(induk),
      siblings.length,
      siblings.findIndex((one) => one.kode === kode),
    )
  }
  const [column = 0, row = 0] = MAP[kode] ?? []
  const [west, north] = [GRID.west + column * GRID.wide, GRID.north - row * GRID.high]
  return { west, north, east: west + GRID.wide - GRID.sea, south: north - GRID.high + GRID.sea }
}

/** Cell number `at` of `count` equal ones, by halving along the longer side. */
function shareOut(box: Box, count: number, at: number): Box {
  if (count <= 1) return box
  const first = Math.floor(count / 2)
  const [from, to] =
    box.east - box.west > box.north - box.south ? (['west', 'east'] as const) : (['south', 'north'] as const)
  const cut = box[from] + ((box[to] - box[from]) * first) / count
  if (at < first) return shareOut({ ...box, [to]: cut }, first, at)
  return shareOut({ ...box, [from]: cut }, count - first, at - first)
}

/** The whole plane is bent alike, so neighbours still fit. */
function pointIn({ west, south, east, north }: Box, across: number, up: number): Point {
  const [x, y] = [west + across * (east - west), south + up * (north - south)]
  const bend = (at: number) =>
    0.04 * Math.sin(7 * at) + 0.008 * Math.sin(37 * at) + 0.0015 * Math.sin(170 * at)
  return [x + bend(y), y + bend(x)]
}
