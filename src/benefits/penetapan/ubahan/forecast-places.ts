import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { fillFacts, replaceTable } from '../facts/facts.ts'
import { insertProgram } from '../list/lines.ts'
import { findLeaving } from '../month/determine-kelayakan.ts'
import type { Listed, MonthRules } from '../programs.ts'
import type { Scope } from '../scope.ts'
import { type Difference, selectHeld } from './compare-changes.ts'
import type { Earlier } from './earlier-facts.ts'
import { type Effect, isAboutQueue } from './effects.ts'
import type { Group } from './groups.ts'
import { selectPlaced } from './select-placed.ts'

/** A list that is not decided yet, with the differences that it would hold back. */
export interface NextList {
  scope: Scope
  rules: MonthRules
  differences: readonly Difference[]
}

type Stake = NonNullable<Effect['stake']>

/**
 * Which effects of these groups on a queue would win a place, cost one, or change the terms of a new one. Each list is
 * computed without and with their changes. The seed may be unknown until the day of the decision, so ties fall in the way
 * that makes a change matter. It needs the tables of facts empty, and leaves them so.
 */
export async function forecastPlaces(
  act: Act,
  lists: readonly NextList[],
  earlier: Earlier,
  groups: ReadonlySet<Group>,
): Promise<Map<Effect, Stake>> {
  const found = new Map<Effect, Stake>()
  const asked = lists.filter((list) => listStakes(list, groups).size > 0)
  if (asked.length === 0) return found
  await replaceTable(act, 'fakta_program')
  await replaceTable(act, 'fakta_butir')
  for (const list of asked) {
    const stakes = listStakes(list, groups)
    const keluar = (await findLeaving(act, list.scope)).map(({ perkara_id }) => perkara_id)
    const next = { ...list, scope: { ...list.scope, keluar } }
    const others = list.differences.filter(({ group }) => !groups.has(group))
    const before = await findPlaced(act, next, selectHeld(earlier, list.differences), stakes, 'menang')
    const after = await findPlaced(act, next, selectHeld(earlier, others), stakes, 'kalah')
    for (const [effect, stake] of stakes) {
      const [had, has] = [before.has(effect), after.has(effect)]
      if (stake === 'menang' && has && !had) found.set(effect, stake)
      else if (stake === 'kalah' && had && !has) found.set(effect, stake)
      else if ((had || has) && changesPayment(effect)) found.set(effect, 'masuk')
    }
  }
  return found
}

/** What each effect on a queue could do at most. */
function listStakes({ rules, differences }: NextList, groups: ReadonlySet<Group>): Map<Effect, Stake> {
  const queued = differences.flatMap(({ group, effects }) =>
    groups.has(group) ? effects.filter(isAboutQueue) : [],
  )
  const stakes = new Map<Effect, Stake>()
  for (const own of rules.programs)
    for (const effect of queued.filter(({ program }) => program === own.rule.program)) {
      const stake = compareRanks(own, effect) ?? (changesPayment(effect) ? 'masuk' : null)
      if (stake) stakes.set(effect, stake)
    }
  return stakes
}

/** The change lets its holder enter the queue, or rise in it. */
export function mayWin(own: Pick<Listed, 'rule'>, effect: Effect): boolean {
  const { before, after } = effect
  if (effect.program !== own.rule.program || after?.place !== 'antre' || before?.place === 'dapat')
    return false
  return before?.place !== 'antre' || compareRanks(own, effect) === 'menang'
}

/** By the first key of the ranking that differs. An unknown value ranks last. */
function compareRanks({ rule }: Pick<Listed, 'rule'>, { before, after }: Effect): Stake | null {
  if (after?.place !== 'antre') return 'kalah'
  for (const { kode, arah } of rule.urutan) {
    const [was, is] = [before?.rank[kode] ?? null, after.rank[kode] ?? null]
    if (was === is) continue
    if (was === null || is === null) return was === null ? 'menang' : 'kalah'
    return is > was === (arah === 'turun') ? 'menang' : 'kalah'
  }
  return null
}

function changesPayment({ before, after }: Effect): boolean {
  return (['individu_id', 'kode_desa', 'nilai'] as const).some((name) => before?.[name] !== after?.[name])
}

/**
 * The effects whose holders get a place with these facts. Those with the stake `unlucky` lose every tie, and the others
 * win it. With null, the list's seed decides.
 */
export function findPlaced(
  act: Act,
  { scope, rules }: NextList,
  earlier: Earlier,
  stakes: ReadonlyMap<Effect, Stake>,
  unlucky: Stake | null,
): Promise<Set<Effect>> {
  const effects = [...stakes.keys()]
  const tiesOf = (program: string): Scope['ties'] => {
    if (!unlucky) return undefined
    const own = effects.filter((one) => one.program === program)
    return {
      first: own.filter((one) => stakes.get(one) !== unlucky).map(({ id }) => id),
      last: own.filter((one) => stakes.get(one) === unlucky).map(({ id }) => id),
    }
  }
  const read = async (): Promise<Set<Effect>> =>
    new Set(await selectPlaced(act, scope, effects, 'fakta_butir'))
  return withTrialList(act, { scope, rules, earlier, tiesOf }, read)
}

interface Trial extends Pick<NextList, 'scope' | 'rules'> {
  earlier: Earlier
  tiesOf(program: string): Scope['ties']
}

/** Computes a list into `fakta_butir` for `read`. It needs the tables of facts empty, and leaves them so. */
export function withTrialList<T>(act: Act, trial: Trial, read: () => Promise<T>): Promise<T> {
  const { scope, rules, earlier } = trial
  return withPlan(act, 'decision', async () => {
    await fillFacts(act, scope, rules, earlier)
    for (const [n, own] of rules.programs.entries()) {
      const ties = trial.tiesOf(own.rule.program)
      await insertProgram(act, ties ? { ...scope, ties } : scope, own, {
        into: 'fakta_butir',
        decided: rules.programs.slice(0, n),
      })
    }
    const found = await read()
    for (const table of ['fakta_orang', 'fakta_keluarga', 'fakta_program', 'fakta_butir'])
      await sql`delete from ${sql.table(table)} where kode_kabkota = ${scope.kode_kabkota}`.execute(act.tx)
    return found
  })
}
