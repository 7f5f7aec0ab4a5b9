import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { countCohorts, secretOf } from '../count-indikator.ts'
import { type Exact, sumCorong, withTotals } from '../exact.ts'
import { findPublished } from '../indikator-store.ts'
import { publishInTurns } from '../publish.ts'
import { addTriwulan, cohortOf, finishedTriwulan, triwulanOf } from '../triwulan.ts'
import { findCohorts, hasBerjalan, insertBerjalan } from './berjalan-store.ts'

/** Publishes once how far the cohorts without a final funnel had come when this month ended. */
export async function runBerjalan(deps: ActDeps, sistem: Actor, periode: string): Promise<void> {
  if (await runAct(deps, sistem, (act) => hasBerjalan(act, periode))) return
  const finished = cohortOf(finishedTriwulan(periode))
  const running = [2, 1, 0]
    .map((back) => addTriwulan(triwulanOf(periode), -back))
    .filter((one) => one > finished)
  const regencies = await runAct(deps, sistem, findPublished)
  const figures: Exact[] = []
  for (const kode of regencies)
    figures.push(
      ...(await runAct(deps, sistem, (act) => countKabkota(act, kode, periode, running), 'repeatable read')),
    )
  const earlier = await runAct(deps, sistem, (act) => findCohorts(act, running))
  const rows = await publishInTurns(secretOf(deps), withTotals(figures, regencies), earlier)
  await runAct(deps, sistem, (act) => insertBerjalan(act, periode, rows))
}

async function countKabkota(
  act: Act,
  kode_kabkota: string,
  periode: string,
  running: readonly string[],
): Promise<Exact[]> {
  const month = { kode_kabkota, periode, dihitung: act.now, dihitung_lalu: null }
  const counted = await withPlan(act, 'figures', () => countCohorts(act, month, running))
  return [...Map.groupBy(counted, ({ bulan }) => triwulanOf(bulan))].flatMap(([diusulkan_pada, own]) =>
    sumCorong({ periode, diusulkan_pada, kode_wilayah: kode_kabkota }, own),
  )
}
