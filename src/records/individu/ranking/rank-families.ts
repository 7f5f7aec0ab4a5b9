import { sumBy } from '../../../platform/lib/sum.ts'

/** What is known about a family without a visit. People who have died or moved away don't count. */
export interface FamilyState {
  keluarga_id: string
  people: number
  /** For how many of them nobody has checked anything for two years. */
  stale: number
  /** The oldest last check among them, YYYY-MM-DD; null: never checked. */
  oldest: string | null
  /** How many differ from the civil registry. */
  contradictions: number
  /** How many of them somebody should ask again by now: a birth that was expected, a new school, a return. */
  events: number
  /** A small change would change a decision: the rank is missing or at the edge, or aid goes on with old data. */
  isUndecided: boolean
  /** By the last decided month, a programme waits for facts that a visit can tell. */
  isAwaited: boolean
}

/** Poor people are verified at least every two years (UU 13/2011 article 8). */
export const FRESH_MONTHS = 24

/** What each finding is worth, in people whose data become fresh. */
const WORTH = { contradiction: 2, event: 3, undecided: 2, awaited: 3 } as const

/** How much a visit would change. */
export function gainOf({ stale, contradictions, events, isUndecided, isAwaited }: FamilyState): number {
  const decided = (isUndecided ? WORTH.undecided : 0) + (isAwaited ? WORTH.awaited : 0)
  return stale + WORTH.contradiction * contradictions + WORTH.event * events + decided
}

/** Somebody waits for this visit. On a new register all data are old, and a newborn must not stand behind them. */
function isUrgent({ events, isAwaited }: FamilyState): boolean {
  return events > 0 || isAwaited
}

/**
 * The families whom a visit would help: first those where somebody waits for it, then in the order in which it would change most; among
 * equals the older data first. The way costs the same within a village, so it does not change this order; it counts in `daysOf`.
 */
export function rankFamilies<F extends FamilyState>(families: readonly F[]): F[] {
  return families
    .filter((one) => gainOf(one) > 0)
    .toSorted(
      (a, b) =>
        Number(isUrgent(b)) - Number(isUrgent(a)) ||
        gainOf(b) - gainOf(a) ||
        (a.oldest ?? '').localeCompare(b.oldest ?? '') ||
        a.keluarga_id.localeCompare(b.keluarga_id),
    )
}

export const COVERAGES = [50, 75, 90, 100] as const

/** How many visits, in this order, it takes until so many percent of the people have fresh data. 0: they have it already. */
export function visitsFor(families: readonly FamilyState[], percent: number): number {
  const people = sumBy(families, (one) => one.people)
  let fresh = sumBy(families, (one) => one.people - one.stale)
  let visits = 0
  for (const { stale } of rankFamilies(families)) {
    if (fresh * 100 >= percent * people) break
    fresh += stale
    visits += 1
  }
  return visits
}

const VISIT_MINUTES = 45
const DAY_MINUTES = 360

/** What a day's visits in a village would change, and the weightiest reason among them. */
export interface DayEffect {
  gain: number
  reason: 'awaited' | 'events' | 'contradictions' | 'stale' | 'none'
}

/** A long way leaves time for fewer of the first families. */
export function effectOfDay(families: readonly FamilyState[], way_minutes: number): DayEffect {
  const visited = rankFamilies(families).slice(0, Math.floor(DAY_MINUTES / (VISIT_MINUTES + way_minutes)))
  const reasons = [
    ['awaited', visited.some((one) => one.isAwaited)],
    ['events', visited.some((one) => one.events > 0)],
    ['contradictions', visited.some((one) => one.contradictions > 0)],
    ['stale', visited.length > 0],
  ] as const
  return { gain: sumBy(visited, gainOf), reason: reasons.find(([, holds]) => holds)?.[0] ?? 'none' }
}

/** Working days of one field officer: 45 minutes in a home, and the way to it. */
export function daysOf(visits: number, way_minutes: number): number {
  return Math.ceil((visits * (VISIT_MINUTES + way_minutes)) / DAY_MINUTES)
}
