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

/** As long as the oldest monthly backup, which erasure counts on. */
const UPGRADE_KEPT_MS = 365 * DAY_MS

/** The last backup of data before the latest upgrade, which is the only way back. It stays for a year. */
export function findUpgradeBackup(
  moments: readonly string[],
  upgraded: Date | null,
  now: Date,
): string | undefined {
  if (upgraded === null) return undefined
  const last = moments.toSorted().findLast((moment) => Date.parse(moment) <= upgraded.getTime())
  return last !== undefined && now.getTime() - Date.parse(last) < UPGRADE_KEPT_MS ? last : undefined
}

/** The backups of data that can go. `upgraded`: when the latest upgrade began to serve. */
export function findSurplusData(moments: readonly string[], now: Date, upgraded: Date | null): string[] {
  const kept = findUpgradeBackup(moments, upgraded, now)
  return findSurplus(moments, DATA_PLAN, now).filter((moment) => moment !== kept)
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
