// All windows use one clock for the whole nation: WIB, UTC+7 without summer time, whatever time zone the machine has.

import { DAY_MS, WIB_MS } from '../../platform/lib/duration.ts'
import type { DaysOff } from './holidays.ts'

/** The month of a time, in WIB: `2026-11`. */
export function periodeOf(at: Date): string {
  return dateOf(at).slice(0, 7)
}

/** The day of a time, in WIB: `2026-11-17`. */
export function dateOf(at: Date): string {
  return new Date(at.getTime() + WIB_MS).toISOString().slice(0, 10)
}

/**
 * The time when a day begins in WIB. Days after the end of the month continue in the next one (30 February is in
 * March).
 */
export function startOfDay(year: number, month: number, day: number): Date {
  return new Date(Date.UTC(year, month - 1, day) - WIB_MS)
}

/** The time when the day `YYYY-MM-DD` begins in WIB. */
export function startOfDate(date: string): Date {
  return new Date(Date.parse(`${date}T00:00:00Z`) - WIB_MS)
}

/** The time when the day `YYYY-MM-DD` has ended in WIB. */
export function endOfDate(date: string): Date {
  return new Date(startOfDate(date).getTime() + DAY_MS)
}

/** The month of a decided list: its first list is named `2026-11`, the corrections `2026-11.1`, `2026-11.2`. */
export function monthOf(periode: string): string {
  return periode.slice(0, 7)
}

/** Does this name a correction, and not the first list of a month? */
export function isCorrection(periode: string): boolean {
  return periode !== monthOf(periode)
}

/** Year and month as numbers, also of a correction. Throws when the text is not a month. */
export function readPeriode(periode: string): { tahun: number; bulan: number } {
  if (!/^\d{4}-(0[1-9]|1[0-2])(\.[1-9])?$/.test(periode)) throw new RangeError(`not a month: ${periode}`)
  return { tahun: Number(periode.slice(0, 4)), bulan: Number(periode.slice(5, 7)) }
}

/** The month that is `steps` months later (earlier when negative). */
export function addPeriode(periode: string, steps: number): string {
  const { tahun, bulan } = readPeriode(periode)
  const months = tahun * 12 + bulan - 1 + steps
  return `${String(Math.floor(months / 12)).padStart(4, '0')}-${String((months % 12) + 1).padStart(2, '0')}`
}

/** The month after. */
export function nextPeriode(periode: string): string {
  return addPeriode(periode, 1)
}

/** The month before. */
export function previousPeriode(periode: string): string {
  return addPeriode(periode, -1)
}

/** Adds `count` working days (Monday to Friday, without `daysOff`) to `date`; all dates are YYYY-MM-DD. */
export function addWorkingDays(date: string, count: number, daysOff: DaysOff): string {
  const day = new Date(`${date}T00:00:00Z`)
  for (let left = count; left > 0;) {
    day.setUTCDate(day.getUTCDate() + 1)
    if (day.getUTCDay() % 6 !== 0 && !daysOff.has(day.toISOString().slice(0, 10))) left -= 1
  }
  return day.toISOString().slice(0, 10)
}

/** The last moment before a limit: one at midnight names the day that has just ended, not the next one. */
export function lastOf(limit: Date): Date {
  return new Date(limit.getTime() - 1)
}
