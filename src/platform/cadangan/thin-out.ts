import { DAY_MS } from '../lib/duration.ts'

/** How many of the newest days, weeks and months keep one backup each. */
export interface Plan {
  hari: number
  minggu: number
  bulan: number
}

export const DATA_PLAN: Plan = { hari: 7, minggu: 5, bulan: 12 }
/** Newer keys open older data, so old ones are not needed. Who was erased is gone from the backups once they go. */
export const KEY_PLAN: Plan = { hari: 7, minggu: 0, bulan: 0 }

/** A backup from before a repair or an upgrade may be the last good one, whatever was made after it. */
export const KEEP_ALL_MS = 7 * DAY_MS

/**
 * The moments (ISO, UTC) of the backups that can go at `now`. All of the last week stay, and the newest one of each
 * day, week and month that counts. One that a wrong clock dated ahead stays, but takes no other's place.
 */
export function findSurplus(moments: readonly string[], plan: Plan, now: Date): string[] {
  const ageOf = (moment: string) => now.getTime() - Date.parse(moment)
  const newest = moments
    .filter((moment) => ageOf(moment) >= 0)
    .toSorted()
    .toReversed()
  const week = (moment: string) => String(Math.floor((Date.parse(moment) / DAY_MS + 3) / 7))
  const kept = new Set([
    ...moments.filter((moment) => ageOf(moment) < KEEP_ALL_MS),
    ...newestOfEach(newest, (moment) => moment.slice(0, 10), plan.hari),
    ...newestOfEach(newest, week, plan.minggu),
    ...newestOfEach(newest, (moment) => moment.slice(0, 7), plan.bulan),
  ])
  return moments.filter((moment) => !kept.has(moment))
}

function newestOfEach(
  newest: readonly string[],
  spanOf: (moment: string) => string,
  count: number,
): string[] {
  const bySpan = new Map<string, string>()
  for (const moment of newest) if (!bySpan.has(spanOf(moment))) bySpan.set(spanOf(moment), moment)
  return [...bySpan.values()].slice(0, count)
}
