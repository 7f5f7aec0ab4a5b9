import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { addUp } from './add-up.ts'
import { boundCorong, boundMonth, boundRemoval, type Cell } from './bound.ts'
import type { Place } from './exact.ts'
import { findStored } from './find-indikator.ts'
import { FIGURES, findIndikator, STAGE_CODES } from './indikator.ts'
import { findUnbounded, findVillages, insertBatas } from './indikator-store.ts'
import type { Stored } from './publish.ts'
import { isTriwulan, monthsOf } from './triwulan.ts'
import { findLost, findUnseen } from './village-tree.ts'

const KABKOTA = 4

/**
 * Gives bounds to the months that an earlier version published. Nothing is counted again: two counts of one month would show what
 * changed between them. A quarter sorts after its months, whose bounds it needs.
 */
export async function boundPublished(deps: ActDeps, sistem: Actor): Promise<void> {
  for (const periode of await runAct(deps, sistem, findUnbounded))
    await runAct(deps, sistem, async (act) =>
      insertBatas(act, periode, await boundPeriode(act, periode), true),
    )
}

async function boundPeriode(act: Act, periode: string): Promise<Stored[]> {
  const stored = await findStored(act, periode, '')
  if (isTriwulan(periode))
    for (const month of monthsOf(periode)) stored.push(...(await findStored(act, month, '', ['dikeluarkan'])))
  const regencies = Map.groupBy(
    stored.filter((row) => row.kode_wilayah.length === KABKOTA),
    (row) => row.kode_wilayah,
  )
  const villages = await findVillages(act)
  return addUp(
    [...new Set([...villages.keys(), ...regencies.keys()])].flatMap((kode_wilayah) =>
      boundEarlier(
        { periode, kode_wilayah },
        regencies.get(kode_wilayah) ?? [],
        villages.get(kode_wilayah) ?? [],
      ),
    ),
  )
}

/** A regency's rows of a month, or of a quarter and its months, with bounds. `desa`: all its villages. */
export function boundEarlier(place: Place, stored: readonly Stored[], desa: readonly string[]): Stored[] {
  const own = stored.filter(({ periode }) => periode === place.periode)
  if (isTriwulan(place.periode))
    return [
      ...boundCorong(place, outcomesOf(own)),
      ...boundRemoval(place, stored, findUnseen(desa), (program, kelompok) => {
        const isIt = (row: Stored) =>
          row.kode === 'dikeluarkan' && row.program === program && row.kelompok === kelompok
        const { bagian = 0, dari = 0 } = own.find(isIt) ?? {}
        return [dari - bagian, bagian]
      }),
    ]
  const lost = findLost(desa)
  const cells = own
    .filter(({ kode, program }) => findIndikator(kode)?.perProgram === (program !== ''))
    .map(({ kode, program, bagian, dari }): Cell => ({ kode, program, bagian, dari, lost: [lost, lost] }))
  const figures = FIGURES.filter(({ kala, sejak }) => kala === 'bulan' && sejak === undefined)
  return boundMonth(place, cells, { figures, lost: findUnseen(desa) })
}

/** How many stopped at each stage, from how many reached it. */
function outcomesOf(rows: readonly Stored[]): Map<string, number[]> {
  const lines = [...Map.groupBy(rows, ({ kelompok }) => kelompok)].map(([kelompok, own]) => {
    const stages = STAGE_CODES.map((kode) => own.find((row) => row.kode === kode))
    const reached = [stages[0]?.dari ?? 0, ...stages.map((row) => row?.bagian ?? 0)]
    return [kelompok, reached.map((count, at) => count - (reached[at + 1] ?? 0))] as const
  })
  return new Map(lines)
}
