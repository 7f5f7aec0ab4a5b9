import type { Corong } from '../../../measures/indikator/find-indikator.ts'
import { KELOMPOK, TAHAP } from '../../../measures/indikator/indikator.ts'

export type Baris = Corong['baris'][number]
type Tahap = (typeof TAHAP)[number]

/** Shares of fewer would be too rough, because both numbers are rounded. */
const LEAST_WHOLE = 100

/** Everybody, the groups, and the routes and channels, which are never shown as groups. */
export function splitCorong({ baris }: Corong): {
  semua: Baris | undefined
  groups: Baris[]
  routes: Baris[]
} {
  const none = { diusulkan: 0, diverifikasi: 0, terdaftar: 0, menerima: 0, dibayar: 0 }
  return {
    semua: baris.find(({ kelompok }) => kelompok === ''),
    // a group with fewer than ten proposed people is still named: that it is missing is the finding
    groups: KELOMPOK.map(
      (kelompok) => baris.find((one) => one.kelompok === kelompok) ?? { kelompok, tahap: none },
    ),
    routes: baris.filter(({ kelompok }) => kelompok.includes('.')),
  }
}

/** Of a hundred who were proposed, how many reached this stage; null where the counts are too small to say. */
export function shareAt({ tahap }: Baris, stage: Tahap): number | null {
  if (tahap.diusulkan < LEAST_WHOLE || tahap[stage] === 0) return null
  return Math.round((tahap[stage] / tahap.diusulkan) * 100)
}

/** The stage before which most people stopped; null when fewer than ten stopped anywhere, or two stages lost equally many. */
export function findLargestLoss({ tahap }: Baris): Tahap | null {
  const losses = TAHAP.slice(1)
    .map((stage, at) => ({ stage, lost: tahap[TAHAP[at] ?? stage] - tahap[stage] }))
    .toSorted((a, b) => b.lost - a.lost)
  const [most, next] = losses
  return most && next && most.lost > next.lost ? most.stage : null
}

/** The group of which the smallest share was paid, if that is less than of everybody. */
export function findBehind(semua: Baris, groups: readonly Baris[]): Baris | undefined {
  const paid = (one: Baris) => shareAt(one, 'dibayar') ?? Infinity
  const [least] = groups.toSorted((a, b) => paid(a) - paid(b) || 0)
  return least && paid(least) < paid(semua) ? least : undefined
}
