import type { Share } from '../../core/disclosure/share.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { findDefinisi } from './definisi.ts'
import { findNilaiInside, type Nilai, rangeOf, type Reader, trendOf } from './find-indikator.ts'
import { findIndikator, type KodeIndikator } from './indikator.ts'

/**
 * How a figure differs from an earlier month's. `unsure`: the margins can explain it. `mix`: other programmes, regencies, kinds or people
 * can. `redefined`: the two were not counted alike.
 */
export interface Change {
  before: Nilai
  now: Nilai
  kind: 'up' | 'down' | 'same' | 'unsure' | 'mix' | 'redefined'
  /** Null unless it went up or down, and one way is better. */
  isBetter: boolean | null
}

/** A smaller difference is not told, even if it is sure. */
export const LEAST_POINTS = 2
/** Two figures that can be further apart are not "about the same". */
const SAME_POINTS = 5
/** So much of a change must remain when like is compared with like. */
const LIKE_FOR_LIKE = 2 / 3
const KABKOTA = 4

/**
 * The change of each of these monthly figures of one place, since the first of its last twelve months, or of `earlier`, that has it by the
 * same definition. Pages and the study call nothing else better or worse.
 */
export async function findChanges(
  from: Reader,
  all: readonly Nilai[],
  {
    periode,
    codes,
    earlier,
  }: { periode: string; codes: readonly KodeIndikator[]; earlier?: readonly string[] },
): Promise<Change[]> {
  if (all.length === 0) return []
  const definisiOf = await findDefinisi(from)
  const changes: Change[] = []
  for (const kode of codes) {
    const { kala, redefinedBy = 0, kinds = kode } = findIndikator(kode) ?? {}
    const known = trendOf(all, { kode, periode }).filter(rangeOf)
    const now = known.pop()
    const months = known.filter((one) => earlier?.includes(one.periode) ?? true)
    const last = months.at(-1)
    if (kala !== 'bulan' || now?.periode !== periode || !last) continue
    const isNew = (month: string): boolean => definisiOf([month]) >= redefinedBy
    const before = months.find((one) => isNew(one.periode) === isNew(periode))
    if (!before) changes.push({ before: last, now, kind: 'redefined', isBetter: null })
    else {
      const change = judgeChange(before, now, all)
      // the regencies are read only for a change that needs their proof
      if (change.kind !== 'mix' || now.kode_wilayah.length === KABKOTA) changes.push(change)
      else {
        const read = (one: Nilai) => findNilaiInside(from, one.periode, one.kode_wilayah, [kinds])
        changes.push(judgeChange(before, now, [...(await read(before)), ...(await read(now))]))
      }
    }
  }
  return changes
}

/** `figures` include the parts of both: each regency's, by programme or kind. A change that they do not show is put down to the mix. */
export function judgeChange(before: Nilai, now: Nilai, figures: readonly Nilai[]): Change {
  const untold = (kind: Change['kind']): Change => ({ before, now, kind, isBetter: null })
  const [from, to] = [rangeOf(before), rangeOf(now)]
  if (!from || !to) return untold('unsure')
  const isUp = middleOf(to) > middleOf(from)
  const { least, likely, most } = isUp ? riseOf(from, to) : riseOf(to, from)
  if (likely < LEAST_POINTS) return untold(most <= SAME_POINTS ? 'same' : 'unsure')
  if (least <= 0) return untold('unsure')
  const alike = isUp ? riseWithin(before, now, figures) : riseWithin(now, before, figures)
  if (alike.least <= 0 || alike.likely < LIKE_FOR_LIKE * likely) return untold('mix')
  const baik = findIndikator(now.kode)?.baik ?? null
  return { before, now, kind: isUp ? 'up' : 'down', isBetter: baik && isUp === (baik === 'tinggi') }
}

function middleOf(share: Share): number {
  return share.nilai ?? (share.bawah + share.atas) / 2
}

/** By how many points `high` lies above `low`. */
export function riseOf(low: Share, high: Share): Record<'least' | 'likely' | 'most', number> {
  return { least: high.bawah - low.atas, likely: middleOf(high) - middleOf(low), most: high.atas - low.bawah }
}

/** The rise inside the parts that both figures have, each weighed by the smaller of its two shares of the whole. */
function riseWithin(low: Nilai, high: Nilai, figures: readonly Nilai[]): Record<'least' | 'likely', number> {
  const highs = partsOf(high, figures)
  const rises = [...partsOf(low, figures)].flatMap(([key, one]) => {
    const other = highs.get(key)
    const [from, to] = [rangeOf(one), other && rangeOf(other)]
    if (!other || !from || !to) return []
    const weight = Math.min(one.dari / low.dari, other.dari / high.dari)
    // an import moves a share of the register although nothing happened to anybody in it
    const isStock = findIndikator(low.kode)?.isStock
    const entered = isStock ? (100 * Math.abs(one.dari - other.dari)) / Math.max(one.dari, other.dari) : 0
    const { least, likely } = riseOf(from, to)
    return { least: weight * (least - entered), likely: weight * (likely - entered) }
  })
  return { least: sumBy(rises, ({ least }) => least), likely: sumBy(rises, ({ likely }) => likely) }
}

function partsOf({ kode, periode }: Nilai, figures: readonly Nilai[]): Map<string, Nilai> {
  const { perProgram, kinds } = findIndikator(kode) ?? {}
  const parts = figures.filter(
    (one) =>
      one.kode === (kinds ?? kode) &&
      one.periode === periode &&
      one.kode_wilayah.length === KABKOTA &&
      (one.program !== '') === perProgram &&
      (one.kelompok !== '') === (kinds !== undefined),
  )
  return new Map(parts.map((one) => [`${one.kode_wilayah} ${one.program} ${one.kelompok}`, one]))
}
