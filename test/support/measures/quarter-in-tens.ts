import { floorTens } from '../../../src/core/disclosure/small-cells.ts'
import { sum } from '../../../src/platform/lib/sum.ts'
import { boundCorong, boundRemoval } from '../../../src/measures/indikator/bound.ts'
import type { Place, Split } from '../../../src/measures/indikator/exact.ts'
import { JALUR, KANAL, KELOMPOK, TAHAP } from '../../../src/measures/indikator/indikator.ts'
import type { Stored } from '../../../src/measures/indikator/publish.ts'
import { findUnseen } from '../../../src/measures/indikator/village-tree.ts'

/** A regency's funnel as the last release rounded it. `proposals`: those of the cohort in each month. */
export function publishCorong(
  place: Place,
  counted: readonly Split[],
  proposals: readonly number[],
): Stored[] {
  const exact = (kelompok: string) =>
    TAHAP.map((_, hasil) => countOf(counted, { program: '', kelompok, hasil }))
  const total = Math.min(floorTens(sum(exact(''))), sum(proposals.map(floorTens)))
  const all = shareOut(exact(''), total)
  const lines = new Map<string, number[]>([['', all]])
  for (const kelompok of KELOMPOK) lines.set(kelompok, floorWithin(exact(kelompok), all))
  for (const ways of [KANAL, JALUR]) {
    const counts = ways.map(exact)
    const byStage = all.map((whole, hasil) =>
      shareOut(
        counts.map((one) => one[hasil] ?? 0),
        whole,
      ),
    )
    for (const [at, way] of ways.entries())
      lines.set(
        way,
        byStage.map((one) => one[at] ?? 0),
      )
  }
  return boundCorong(place, lines)
}

/** A regency's removals in a quarter. Everybody's are the sum of `months`, as they were published. */
export function publishRemoval(
  place: Place,
  counted: readonly Split[],
  months: readonly Stored[],
  desa: readonly string[] = [],
): Stored[] {
  return boundRemoval(place, months, findUnseen(desa), (program, kelompok, all) =>
    floorWithin(
      all.map((_, hasil) => countOf(counted, { program, kelompok, hasil })),
      all,
    ),
  )
}

function countOf(
  counted: readonly Split[],
  { program, kelompok, hasil }: Pick<Split, 'program' | 'kelompok' | 'hasil'>,
): number {
  const own = counted.filter(
    (one) => one.program === program && one.kelompok === kelompok && one.hasil === hasil,
  )
  return sum(own.map(({ jumlah }) => jumlah))
}

function floorWithin(counts: readonly number[], wholes: readonly number[]): number[] {
  return counts.map((count, at) => Math.min(floorTens(count), wholes[at] ?? 0))
}

/**
 * The parts of a published `total`, rounded down; the largest takes up the difference. Otherwise a total of 40 over five parts that show
 * "under ten" would say that none of them is empty.
 */
function shareOut(counts: readonly number[], total: number): number[] {
  const shown = counts.map(floorTens)
  for (const at of [...counts.keys()].toSorted((a, b) => (counts[b] ?? 0) - (counts[a] ?? 0)))
    shown[at] = Math.max(0, (shown[at] ?? 0) + total - sum(shown))
  return shown
}
