import { listMonthsFrom, listPeriod } from '../../../core/aturan/owed-months.ts'
import type { PaymentRow } from '../laporan/payment-row.ts'

/**
 * The months whose lists may have a row's payee: its own, then the later and the earlier ones of its quarter or year. Any list of
 * such a period pays all of it.
 */
export function listRowMonths({
  program,
  periode,
  jumlah_bulan,
}: Pick<PaymentRow, 'program' | 'periode' | 'jumlah_bulan'>): readonly string[] {
  const period = listPeriod(program, periode)
  const later = period.filter((month) => month > periode)
  const earlier = period.filter((month) => month < periode).toReversed()
  return [...new Set([...listMonthsFrom(periode, jumlah_bulan ?? 1), ...later, ...earlier])]
}
