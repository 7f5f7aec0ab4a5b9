import { listMonthsFrom, listPeriod } from '../penetapan/owed-months.ts'
import type { PaymentRow } from './read-payments.ts'

/**
 * The months whose lists may have a row's payee, the row's own first. A quarter or year is reported under its first month,
 * also for somebody whose place began later.
 */
export function listRowMonths({
  program,
  periode,
  jumlah_bulan,
}: Pick<PaymentRow, 'program' | 'periode' | 'jumlah_bulan'>): readonly string[] {
  if (jumlah_bulan !== null) return listMonthsFrom(periode, jumlah_bulan)
  return [periode, ...listPeriod(program, periode).filter((month) => month > periode)]
}
