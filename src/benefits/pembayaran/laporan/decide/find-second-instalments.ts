import type { Act } from '../../../../platform/audit/act.ts'
import { sumBy } from '../../../../platform/lib/sum.ts'
import { listMonthsFrom } from '../../../../core/aturan/owed-months.ts'
import { openBook } from '../../reconcile/book.ts'
import { settleLines } from '../../reconcile/reconcile.ts'
import { findScheme } from '../../reconcile/scheme.ts'
import type { Outcome } from '../report-types.ts'

/** Of the payments that repeat one of another day only for lack of a date: those whose amount is still owed. */
export async function findSecondInstalments(
  act: Act,
  kode_kabkota: string,
  outcomes: readonly Outcome[],
): Promise<Outcome[]> {
  // the answer would tell what is owed
  if (act.actor.mitra?.kolom.includes('bantuan') === false) return []
  const repeats = outcomes.filter(({ fate, ownDay, placed: { report } }) => {
    const isUndatedPayment = report.row.keadaan === 'dibayar' && report.row.tanggal_ragu === 'berkas'
    return fate === 'known' && ownDay && isUndatedPayment && !report.doubt
  })
  const found: Outcome[] = []
  for (const [program, own] of Map.groupBy(repeats, ({ placed }) => placed.report.row.program)) {
    const scheme = await findScheme(act, kode_kabkota, program)
    if (!scheme) continue
    const months = own.flatMap(({ placed: { report } }) =>
      listMonthsFrom(report.row.periode, report.row.jumlah_bulan ?? 1),
    )
    const holders = [...new Set(own.map(({ placed }) => placed.holder_id))]
    const lines = await settleLines(act, await openBook(act, scheme, new Set(months)), holders)
    const byReport = Map.groupBy(
      lines.flatMap((line) => line.reports.flatMap(({ of }) => of.ids.map((id) => ({ id, line })))),
      ({ id }) => id,
    )
    const taken = new Map<string, number>()
    for (const one of own) {
      const { periode, jumlah } = one.placed.report.row
      const key = `${one.placed.holder_id} ${periode}`
      const sum = (taken.get(key) ?? 0) + (jumlah ?? 0)
      const owed = sumBy(byReport.get(one.pembayaran_id) ?? [], ({ line }) => line.owed - line.paid)
      if (sum > owed) continue
      taken.set(key, sum)
      found.push(one)
    }
  }
  return found
}
