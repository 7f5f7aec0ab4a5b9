import { Problem } from '../../../platform/lib/problem.ts'
import {
  findNilai,
  findNilaiInside,
  limaTOf,
  type Nilai,
} from '../../../measures/indikator/find-indikator.ts'
import { INDIKATOR, type KodeIndikator } from '../../../measures/indikator/indikator.ts'
import { type Batas, findDrawn, listBatas } from '../../../measures/peta/batas-store.ts'
import { type Coverage, coverProvinces } from '../../../measures/peta/pages/coverage.ts'
import { type Figures, pendudukOf } from '../../../measures/published/angka/angka.ts'
import { findInside, findMonths, findPenduduk } from '../../../measures/published/angka/angka-store.ts'
import { SHARED, UNLISTED } from './angka-words.ts'
import type { AngkaDeps } from './read-place.ts'

const KABKOTA = 4
/** By the digits of a place: those of the regions that its map can show. */
export const LEVELS: Readonly<Record<number, readonly number[]>> = { 0: [2, 4], 2: [4], 4: [6, 10], 6: [10] }

/** The indicators that are one figure for a place. */
export const MAPPED: readonly KodeIndikator[] = INDIKATOR.map(({ kode }) => kode).filter(
  (kode) => kode !== 'corong',
)

/** A region with its published figures, which are null when it was not counted. */
export interface Region {
  kode: string
  figures: Figures | null
  nilai: readonly Nilai[]
  batas: Batas | null
  /** Of a province: its counted regencies, how many it has, and their shapes unless they are all of it. */
  coverage?: Coverage
}

export interface Peta {
  /** The months that have a map of this place, the newest first. */
  months: readonly string[]
  digits: number
  /** The levels that can be shown. */
  levels: readonly number[]
  /** The indicators that stand for the five T here; none below the regency. */
  five: ReturnType<typeof limaTOf>
  regions: readonly Region[]
}

export interface AskedPeta {
  periode: string
  kode: string
  digits: number | undefined
  /** The regencies that have figures in that month. */
  counted: readonly string[]
  /** The indicators wanted besides the five T. */
  indikator: readonly KodeIndikator[]
  detail: 'bentuk' | 'bentuk_kasar'
}

/**
 * The regions inside a place. It reads only what is published, so a map shows nothing that the tables hide. Problem
 * halaman.tidak_ada: no such place or level, or it was not counted in that month.
 */
export async function readPeta(deps: AngkaDeps, asked: AskedPeta): Promise<Peta> {
  const { publik, wilayah } = deps
  const { periode, kode } = asked
  const levels = kode === '' || wilayah.find(kode) ? (LEVELS[kode.length] ?? []) : []
  const drawn = await findDrawn(publik, kode, levels)
  const digits = asked.digits ?? drawn[0] ?? levels[0] ?? 0
  const months = await findMonths(publik, kode.slice(0, KABKOTA))
  const month = months.get(periode)
  if (!month || !levels.includes(digits)) throw new Problem('halaman.tidak_ada')
  const below = await findInside(publik, periode, kode, Math.max(digits, KABKOTA))
  const people = await findPenduduk(publik, periode, kode, Math.max(digits, KABKOTA))
  const listed = [...below.keys()].filter(
    (one) => one.length === KABKOTA && below.get(one)?.['terdaftar'] !== undefined,
  )
  const figuresOf = (one: string): Figures | null => {
    // a village with small numbers only has none, but its regency was counted
    const figures = below.get(one) ?? (digits > KABKOTA ? {} : null)
    if (figures === null) return null
    if ((digits > KABKOTA ? month : figures)['terdaftar'] === undefined) return { ...figures, [UNLISTED]: 1 }
    const penduduk = figures['terdaftar'] === undefined ? null : pendudukOf(one, people, listed)
    return penduduk ? { ...figures, penduduk: penduduk.jumlah } : figures
  }
  const five = digits > KABKOTA ? [] : limaTOf(await findNilai(publik, kode), periode)
  const wanted = [...five.map(({ nilai }) => nilai.kode), ...SHARED, ...asked.indikator]
  const inside = digits > KABKOTA ? [] : await findNilaiInside(publik, periode, kode, wanted)
  const nilaiOf = Map.groupBy(inside, (one) => one.kode_wilayah)
  const shapes = new Map((await listBatas(publik, kode, digits, asked.detail)).map((one) => [one.kode, one]))
  const descend = (one: string): string[] =>
    one.length === digits ? [one] : wilayah.children(one || null).flatMap((child) => descend(child.kode))
  const coverage = digits < KABKOTA ? await findCoverage(deps, asked) : null
  const regions = descend(kode).map((one) => ({
    kode: one,
    figures: coverage?.(one).jumlah === 0 ? null : figuresOf(one),
    nilai: nilaiOf.get(one) ?? [],
    batas: shapes.get(one) ?? null,
    ...(coverage && { coverage: coverage(one) }),
  }))
  return { months: [...months.keys()], digits, levels, five, regions }
}

async function findCoverage({ publik, wilayah }: AngkaDeps, { counted, detail }: AskedPeta) {
  return coverProvinces(wilayah, counted, await listBatas(publik, '', KABKOTA, detail))
}
