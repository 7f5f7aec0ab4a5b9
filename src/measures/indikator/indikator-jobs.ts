import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { withPlan } from '../../platform/db/plans.ts'
import { nextPeriode, periodeOf, previousPeriode } from '../../core/periode/wib.ts'
import { findCohorts } from './berjalan/berjalan-store.ts'
import { runBerjalan } from './berjalan/run-berjalan.ts'
import { boundPublished } from './bound-published.ts'
import { countCorong, countMonth, countRemoval, secretOf } from './count-indikator.ts'
import { type Exact, sumCorong, sumMonth, sumSplit, withTotals } from './exact.ts'
import { findStored } from './find-indikator.ts'
import { findCounted, findFirstMonth, findVillages, insertIndikator } from './indikator-store.ts'
import { type KeptLines, readLists, renewLists, storeLists } from './keep-lists.ts'
import { publishInTurns, type Stored } from './publish.ts'
import { CARRIED, RECIPIENTS } from './relations.ts'
import type { Month, Sources } from './rows/month.ts'
import { cohortOf, lastMonthIn, triwulanOf } from './triwulan.ts'
import { unlistedIn } from './village-tree.ts'

/** Regencies that are counted at the same time, as many as the monthly decision writes. */
const AT_ONCE = 2

/** Job indikator.hitung: counts each finished month that has no figures yet, oldest first. Of figures, only what may be published is stored. */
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
  const newest = previousPeriode(current)
  const dihitung = counted.get(newest)
  if (!dihitung) return
  await runBerjalan(deps, sistem, newest)
  const dihitung_lalu = counted.get(previousPeriode(newest)) ?? null
  await renewLists(deps, sistem, { periode: newest, dihitung, dihitung_lalu })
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
  const regencies = waiting.map(([kode]) => kode)
  const figures: Exact[] = []
  const work = async () => {
    for (let next = waiting.shift(); next; next = waiting.shift()) {
      const [kode_kabkota, desa] = next
      const month = { kode_kabkota, periode, dihitung, dihitung_lalu }
      const own = await runAct(deps, sistem, (act) => countKabkota(act, month, desa), 'repeatable read')
      await runAct(deps, sistem, (act) => storeLists(act, month, own.lists))
      figures.push(...own.figures)
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, work))
  const earlier = await runAct(deps, sistem, (act) => findEarlier(act, periode))
  const rows = await publishInTurns(secretOf(deps), withTotals(figures, regencies), earlier)
  await runAct(deps, sistem, (act) => insertIndikator(act, periode, rows, dihitung))
  return dihitung
}

async function countKabkota(
  act: Act,
  month: Month,
  desa: readonly string[],
): Promise<{ figures: Exact[]; lists: KeptLines[] }> {
  const { periode, kode_kabkota: kode_wilayah } = month
  return withPlan(act, 'figures', async () => {
    const sources: Sources = new Map()
    const monthly = sumMonth({ periode, kode_wilayah }, await countMonth(act, month, sources), [
      ...desa,
      unlistedIn(kode_wilayah),
    ])
    const lists = await readLists(act, month, sources)
    const quarter = { periode: triwulanOf(periode), kode_wilayah }
    if (lastMonthIn(quarter.periode) !== periode) return { figures: monthly, lists }
    const figures = [
      ...monthly,
      ...sumCorong({ ...quarter, diusulkan_pada: cohortOf(quarter.periode) }, await countCorong(act, month)),
      ...sumSplit({ ...quarter, kode: 'dikeluarkan' }, await countRemoval(act, month)),
    ]
    return { figures, lists }
  })
}

/** The published figures that count people of this month or its quarter. */
async function findEarlier(act: Act, periode: string): Promise<Stored[]> {
  const [before, triwulan] = [previousPeriode(periode), triwulanOf(periode)]
  const last = await findStored(act, before, '', CARRIED)
  if (lastMonthIn(triwulan) !== periode) return last
  const first = await findStored(act, previousPeriode(before), '', RECIPIENTS)
  return [...first, ...last, ...(await findCohorts(act, [cohortOf(triwulan)]))]
}
