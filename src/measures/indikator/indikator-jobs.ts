import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { withPlan } from '../../platform/db/plans.ts'
import { nextPeriode, periodeOf, previousPeriode } from '../../core/periode/wib.ts'
import { publishFinal, runBerjalan } from './berjalan/run-berjalan.ts'
import { boundPublished } from './bound-published.ts'
import { countMonth, countRemoval } from './count-indikator.ts'
import { findStored } from './find-indikator.ts'
import { findCounted, findFirstMonth, findVillages, insertIndikator } from './indikator-store.ts'
import { addUp, publishMonth, publishRemoval, type Stored } from './publish.ts'
import { type Month } from './rows/month.ts'
import { lastMonthIn, monthsOf, triwulanOf } from './triwulan.ts'

/** Regencies that are counted at the same time, as many as the monthly decision writes. */
const AT_ONCE = 2

/** Job indikator.hitung: counts each finished month that has no figures yet, oldest first. Only what may be published is stored. */
export async function runIndikator(deps: ActDeps, sistem: Actor): Promise<void> {
  await boundPublished(deps, sistem)
  const { counted, first, current } = await runAct(deps, sistem, async (act) => {
    const known = await findCounted(act)
    // finding the first month reads every person, so it is done only once
    const [oldest] = [...known.keys()].toSorted()
    return { counted: known, first: oldest ?? (await findFirstMonth(act)), current: periodeOf(act.now) }
  })
  if (first === null) return
  for (let periode = first; periode < current; periode = nextPeriode(periode))
    if (!counted.has(periode))
      counted.set(
        periode,
        await storeMonth(deps, sistem, periode, counted.get(previousPeriode(periode)) ?? null),
      )
  if (first < current) await runBerjalan(deps, sistem, previousPeriode(current))
}

async function storeMonth(
  deps: ActDeps,
  sistem: Actor,
  periode: string,
  dihitung_lalu: Date | null,
): Promise<Date> {
  const { waiting, dihitung } = await runAct(deps, sistem, async (act) => ({
    waiting: [...(await findVillages(act))],
    dihitung: act.now,
  }))
  const rows: Stored[] = []
  const work = async () => {
    for (let next = waiting.shift(); next; next = waiting.shift()) {
      const [kode_kabkota, desa] = next
      const month = { kode_kabkota, periode, dihitung, dihitung_lalu }
      rows.push(...(await runAct(deps, sistem, (act) => publishKabkota(act, month, desa), 'repeatable read')))
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, work))
  await runAct(deps, sistem, (act) => insertIndikator(act, periode, addUp(rows), dihitung))
  return dihitung
}

async function publishKabkota(act: Act, month: Month, desa: readonly string[]): Promise<Stored[]> {
  const { periode, kode_kabkota: kode_wilayah } = month
  return withPlan(act, 'figures', async () => {
    const monthly = publishMonth({ periode, kode_wilayah }, await countMonth(act, month), desa)
    const quarter = { periode: triwulanOf(periode), kode_wilayah }
    if (lastMonthIn(quarter.periode) !== periode) return monthly
    const earlier: Stored[] = []
    for (const one of monthsOf(quarter.periode).slice(0, 2))
      earlier.push(...(await findStored(act, one, kode_wilayah, ['dikeluarkan'])))
    return [
      ...monthly,
      ...(await publishFinal(act, month)),
      ...publishRemoval(quarter, await countRemoval(act, month), [...earlier, ...monthly], desa),
    ]
  })
}
