import { boundApart, quotable, type Share, shareOf, tensOf } from '../../../core/disclosure/share.ts'
import { type Corong, rangeOf } from '../find-indikator.ts'
import { KELOMPOK, TAHAP } from '../indikator.ts'

export type Baris = Corong['baris'][number]
type Tahap = (typeof TAHAP)[number]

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

/**
 * Of a hundred who were proposed, how many reached this stage; null where they are too few to say. A line without stored figures is
 * taken as five outcomes that were each rounded down.
 */
export function shareAt({ tahap, nilai }: Baris, stage: Tahap): Share | null {
  const stored = nilai?.[stage]
  if (stored) return rangeOf(stored)
  const [reached, all, before] = [tahap[stage], tahap.diusulkan, TAHAP.indexOf(stage)]
  if (all === 0) return null
  const bounds = boundApart(tensOf(reached, TAHAP.length - before), tensOf(all - reached, before))
  return quotable(shareOf(reached, all, bounds))
}

/** The stage before which most people stopped, and their share of the proposed; null where rounding could put another stage ahead. */
export function findLargestLoss(line: Baris): { tahap: Tahap; share: Share } | null {
  let before = { bawah: 100, atas: 100 }
  const losses: { tahap: Tahap; share: Share }[] = []
  for (const tahap of TAHAP.slice(1)) {
    const reached = shareAt(line, tahap)
    if (!reached) return null
    const [bawah, atas] = [Math.max(0, before.bawah - reached.atas), before.atas - reached.bawah]
    losses.push({ tahap, share: { nilai: null, bawah, atas } })
    before = reached
  }
  const [most, ...others] = losses.toSorted((a, b) => b.share.bawah - a.share.bawah)
  return most && others.every(({ share }) => share.atas < most.share.bawah) ? most : null
}

/** The group of which the smallest share was paid, if rounding can't explain that it is less than of everybody. */
export function findBehind(semua: Baris, groups: readonly Baris[]): Baris | undefined {
  const most = (one: Baris) => shareAt(one, 'dibayar')?.atas ?? 100
  const [least] = groups.toSorted((a, b) => most(a) - most(b))
  return least && most(least) < (shareAt(semua, 'dibayar')?.bawah ?? 0) ? least : undefined
}
