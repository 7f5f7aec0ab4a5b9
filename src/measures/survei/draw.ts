import { createHash } from 'node:crypto'
import { sum } from '../../platform/lib/sum.ts'

/** An area that can be drawn. `jatah`: how many areas its stratum gets; null: its share by size. */
export interface FrameRow {
  strata: string
  psu: string
  kode_desa: string
  jumlah_keluarga: number
  jatah: number | null
}

/** A drawn area, with its number in the survey and the chance that it had. */
export interface Blok extends Pick<FrameRow, 'strata' | 'psu' | 'kode_desa'> {
  blok: number
  peluang: number
}

export const FAMILIES_PER_BLOK = 15
/** With fewer, a stratum's variance can't be estimated. */
export const LEAST_PER_STRATUM = 2

/** The fewest areas that a sample of this frame has. */
export function countLeast(frame: readonly FrameRow[]): number {
  return sum([...allocate(frame, 0).values()])
}

/**
 * Draws `total` areas, within each stratum with chances proportional to their families: systematically, in an order
 * that the seed gives. docs/reference/survey.md says how to repeat it.
 */
export function drawAreas(frame: readonly FrameRow[], total: number, benih: string): Blok[] {
  const wanted = allocate(frame, total)
  const drawn = [...Map.groupBy(frame, (row) => row.strata)].flatMap(([strata, rows]) => {
    const shuffled = shuffle(rows, (row) => fractionOf(benih, 'blok', strata, row.psu))
    const chances = chancesOf(shuffled, wanted.get(strata) ?? 0)
    let reached = fractionOf(benih, 'awal', strata)
    return shuffled.flatMap(({ psu, kode_desa }, at) => {
      const peluang = chances[at] ?? 0
      const before = reached
      reached += peluang
      return peluang === 1 || Math.floor(reached) > Math.floor(before)
        ? [{ strata, psu, kode_desa, peluang }]
        : []
    })
  })
  const placeOf = ({ kode_desa, psu, strata }: Omit<Blok, 'blok'>) => [kode_desa, psu, strata].join('\0')
  const byPlace = drawn.toSorted((a, b) => (placeOf(a) < placeOf(b) ? -1 : 1))
  return byPlace.map((area, at) => ({ ...area, blok: at + 1 }))
}

/** Draws among the listed families of an area, by their numbers. */
export function drawFamilies(listed: readonly number[], blok: number, benih: string): number[] {
  const shuffled = shuffle(listed, (nomor) => fractionOf(benih, 'keluarga', blok, nomor))
  return shuffled.slice(0, FAMILIES_PER_BLOK).sort((a, b) => a - b)
}

/** Each stratum gets its `jatah`, or two; each further area goes where most families stand behind one (Sainte-Laguë). */
function allocate(frame: readonly FrameRow[], total: number): ReadonlyMap<string, number> {
  const strata = [...Map.groupBy(frame, (row) => row.strata)].map(([nama, rows]) => {
    const jatah = rows[0]?.jatah ?? null
    const most = Math.min(jatah ?? Infinity, rows.length)
    const size = sum(rows.map((row) => row.jumlah_keluarga))
    return { nama, size, most, count: Math.min(jatah ?? LEAST_PER_STRATUM, most) }
  })
  for (let left = total - sum(strata.map(({ count }) => count)); left > 0; left -= 1) {
    const open = strata.filter(({ count, most }) => count < most)
    const [next] = open.sort((a, b) => b.size / (b.count + 0.5) - a.size / (a.count + 0.5))
    if (!next) break
    next.count += 1
  }
  return new Map(strata.map(({ nama, count }) => [nama, count]))
}

/** Chances that add up to `count`. An area that is too large for its share is taken for certain. */
function chancesOf(rows: readonly FrameRow[], count: number): number[] {
  const sizes = rows.map((row) => row.jumlah_keluarga)
  let [left, families] = [count, sum(sizes)]
  let certainFrom = Infinity
  for (const size of sizes.toSorted((a, b) => b - a)) {
    if (size * left < families) break
    certainFrom = size
    left -= 1
    families -= size
  }
  return sizes.map((size) => (size >= certainFrom ? 1 : (size * left) / families))
}

function shuffle<T>(items: readonly T[], placeOf: (item: T) => number): T[] {
  const placed = items.map((item) => ({ item, place: placeOf(item) }))
  return placed.sort((a, b) => a.place - b.place).map(({ item }) => item)
}

/** From 0 to below 1: the first six bytes of the SHA-256 of the parts, joined by slashes. */
function fractionOf(...parts: readonly (string | number)[]): number {
  return createHash('sha256').update(parts.join('/')).digest().readUIntBE(0, 6) / 2 ** 48
}
