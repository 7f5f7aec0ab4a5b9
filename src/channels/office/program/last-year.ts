import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { type PeriodSums, sumTotals } from '../../../benefits/pembayaran/public.ts'

/** A year's first report comes weeks after it begins. Until then, a page for which no year was chosen shows the last one's sums. */
export function readLastYear(act: Act, tahun: string, which: RawBuilder<unknown>): Promise<PeriodSums[]> {
  return sumTotals(act, sql`${which} and starts_with(periode, ${yearBefore(tahun)})`)
}

/** "Tersalur (tahun 2026)", on a page of 2027. */
export function markLastYear(kata: string, tahun: string): string {
  return say('buku.tahun_lalu', { kata, tahun: yearBefore(tahun) })
}

export function yearBefore(tahun: string): string {
  return String(Number(tahun) - 1)
}
