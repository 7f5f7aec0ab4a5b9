import { DAY_MS } from '../../../platform/lib/duration.ts'

/** What the phone keeps of a list's days. `taken`: the phone's own day at the download, as `dayOf` counts it. */
export interface ListDays {
  hari: string
  berlaku_sampai: string
  taken: number
}

/** Days since 1970 where the phone is. */
export function dayOf(now: Date): number {
  return Math.floor((now.getTime() - now.getTimezoneOffset() * 60_000) / DAY_MS)
}

/** The server's day at the download plus the days since, so a clock that is always wrong does no harm. */
export function guessToday({ hari, taken }: ListDays, now: Date): string {
  return new Date(Date.parse(hari) + (dayOf(now) - taken) * DAY_MS).toISOString().slice(0, 10)
}

export function isWithin({ hari, berlaku_sampai }: ListDays, tanggal: string): boolean {
  return tanggal >= hari && tanggal <= berlaku_sampai
}

export function isDay(text: string): boolean {
  return /^\d{4}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text))
}

export function tellDay(tanggal: string): string {
  return new Date(tanggal).toLocaleDateString('id', { dateStyle: 'long', timeZone: 'UTC' })
}
