import type { Random } from '../../../src/demo/simulasi/random.ts'
import type { Program } from '../years/story.ts'

export const REGENCY_FAMILIES = 40_000

/** Estimates, not measurements: how often a month this happens among those families. The deaths add up to 90. */
export const ESTIMATED_MONTHLY = {
  birth: 200,
  loneDeath: 8,
  loneDeathBeforeCollecting: 4,
  payeeDeath: 22,
  payeeDeathBeforeCollecting: 11,
  memberDeath: 45,
  moveWithin: 80,
  moveOut: 40,
  exclusion: 20,
  failedTransfer: 200,
  returned: 80,
  collectedLate: 300,
  neverCollected: 100,
  twoParts: 100,
} as const

/** An estimate too: the share of families whose payee has no NIK when the year begins. */
export const ESTIMATED_WITHOUT_NIK = 0.005
/** Estimates too: in how many months of a year the bank's report comes like this. */
export const ESTIMATED_REPORT_MONTHS = { sentTwice: 3, undated: 4 } as const

export const PLANTED = ['paidTwice', 'paidToDead', 'paidShort'] as const
export type Planted = (typeof PLANTED)[number]
export type YearEvent = keyof typeof ESTIMATED_MONTHLY | keyof typeof ESTIMATED_REPORT_MONTHS | Planted

export const YEAR_MONTHS = Array.from({ length: 12 }, (_, at) => at)
/** These need no payment in their month. */
const ANY_MONTH = new Set(['birth', 'loneDeath', 'payeeDeath', 'memberDeath', 'moveWithin', 'moveOut'])

/** Each month's events, as many as this number of families would meet, and each kind at least once. */
export function drawYearEvents(
  random: Random,
  families: number,
  programs: readonly Program[],
): YearEvent[][] {
  const months = YEAR_MONTHS.map((): YearEvent[] => [])
  const quarters = YEAR_MONTHS.filter((at) => at % 3 === 0)
  const paying = programs.includes('BPNT') ? YEAR_MONTHS : quarters
  const add = (kind: string, count: number, among: readonly number[]): void => {
    for (let done = 0; done < count; done += 1) months[random.pick(among)]?.push(kind as YearEvent)
  }
  for (const kind of PLANTED) add(kind, 1, paying)
  for (const [kind, monthly] of Object.entries(ESTIMATED_MONTHLY)) {
    const count = Math.max(1, Math.round((monthly * 12 * families) / REGENCY_FAMILIES))
    if (kind === 'twoParts') add(kind, programs.includes('PKH') ? count : 0, quarters)
    else add(kind, count, ANY_MONTH.has(kind) ? YEAR_MONTHS : paying)
  }
  for (const [kind, count] of Object.entries(ESTIMATED_REPORT_MONTHS)) add(kind, count, paying)
  return months
}
