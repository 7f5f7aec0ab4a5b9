import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { countCorong } from '../count-indikator.ts'
import { findPublished } from '../indikator-store.ts'
import { publishCorong, type Stored } from '../publish.ts'
import { countProposals } from '../rows/corong-rows.ts'
import { type Month } from '../rows/month.ts'
import { addTriwulan, cohortOf, finishedTriwulan, triwulanOf } from '../triwulan.ts'
import { findLastBerjalan, hasBerjalan, insertBerjalan } from './berjalan-store.ts'
import { countCohorts } from './count-berjalan.ts'
import { finishCorong } from './finish-corong.ts'
import { addUpBerjalan, type Berjalan, publishBerjalan } from './publish-berjalan.ts'

/** Publishes once how far the cohorts without a final funnel had come when this month ended. */
export async function runBerjalan(deps: ActDeps, sistem: Actor, periode: string): Promise<void> {
  if (await runAct(deps, sistem, (act) => hasBerjalan(act, periode))) return
  const rows: Berjalan[] = []
  for (const kode_kabkota of await runAct(deps, sistem, findPublished)) {
    const publish = (act: Act) =>
      publishKabkota(act, { kode_kabkota, periode, dihitung: act.now, dihitung_lalu: null })
    rows.push(...(await runAct(deps, sistem, publish, 'repeatable read')))
  }
  await runAct(deps, sistem, (act) => insertBerjalan(act, periode, addUpBerjalan(rows)))
}

async function publishKabkota(act: Act, month: Month): Promise<Berjalan[]> {
  const { periode, kode_kabkota: kode_wilayah } = month
  const finished = cohortOf(finishedTriwulan(periode))
  const running = [2, 1, 0]
    .map((back) => addTriwulan(triwulanOf(periode), -back))
    .filter((one) => one > finished)
  return withPlan(act, 'figures', async () => {
    const rows: Berjalan[] = []
    for (const [diusulkan_pada, cohort] of await countCohorts(act, month, running)) {
      const before = await findLastBerjalan(act, kode_wilayah, diusulkan_pada)
      rows.push(...publishBerjalan({ periode, diusulkan_pada, kode_wilayah }, cohort, before))
    }
    return rows
  })
}

/** A regency's final funnel, in the month that ends a quarter. It follows from the cohort's last one so far, if there was any. */
export async function publishFinal(act: Act, month: Month): Promise<Stored[]> {
  const place = { periode: triwulanOf(month.periode), kode_wilayah: month.kode_kabkota }
  const diusulkan_pada = cohortOf(place.periode)
  const counted = await countCorong(act, month)
  const before = await findLastBerjalan(act, place.kode_wilayah, diusulkan_pada)
  if (before.length === 0) return publishCorong(place, counted, await countProposals(act, month))
  const cohorts = [...(await countCohorts(act, month, [diusulkan_pada])).values()]
  const last = cohorts.flatMap((cohort) => publishBerjalan({ ...place, diusulkan_pada }, cohort, before))
  return finishCorong(place, counted, last)
}
