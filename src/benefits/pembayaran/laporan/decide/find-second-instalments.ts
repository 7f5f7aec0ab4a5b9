import type { Act } from '../../../../platform/audit/act.ts'
import { sumBy } from '../../../../platform/lib/sum.ts'
import { listMonthsFrom } from '../../../../core/aturan/owed-months.ts'
import { meansFailed } from '../../meaning/meaning.ts'
import { type Book, openBook } from '../../reconcile/book.ts'
import { reconcile, settleLines } from '../../reconcile/reconcile.ts'
import { findScheme } from '../../reconcile/scheme.ts'
import { movesMoney } from '../../susulan/settle.ts'
import type { Outcome } from '../report-types.ts'

/** Of the payments and failures that repeat one of another day only for lack of a date: those that may have happened again. */
export async function findSecondInstalments(
  act: Act,
  kode_kabkota: string,
  outcomes: readonly Outcome[],
): Promise<Outcome[]> {
  // the answer would tell what is owed
  if (act.actor.mitra?.kolom.includes('bantuan') === false) return []
  const repeats = outcomes.filter(({ fate, ownDay, placed: { report } }) => {
    const isUndated = movesMoney(report.row) && report.row.tanggal_ragu === 'berkas'
    return fate === 'known' && ownDay && isUndated && !report.doubt
  })
  const found: Outcome[][] = []
  for (const [program, own] of Map.groupBy(repeats, ({ placed }) => placed.report.row.program)) {
    const scheme = await findScheme(act, kode_kabkota, program)
    if (!scheme) continue
    const months = own.flatMap(({ placed: { report } }) =>
      listMonthsFrom(report.row.periode, report.row.jumlah_bulan ?? 1),
    )
    const book = await openBook(act, scheme, new Set(months))
    for (const [isFailure, some] of Map.groupBy(own, ({ placed }) => meansFailed(placed.report.row)))
      found.push(await (isFailure ? selectSentAgain : selectStillOwed)(act, book, some))
  }
  return found.flat()
}

/** The failures of money that two officers have had sent again, and of which nothing is known since. */
async function selectSentAgain(act: Act, book: Book, failures: readonly Outcome[]): Promise<Outcome[]> {
  const lines = await reconcile(act, book, listHolderIds(failures))
  const ids = new Set(
    lines.flatMap(({ reports, findings, unsent }) => {
      const last = reports.findLast(({ of }) => movesMoney(of))?.of
      const isCarried = findings.some(
        ({ jenis, putusan }) => jenis === 'gagal' && putusan?.hasil === 'dibawa',
      )
      const isOwedAgain = book.scheme.anggaran ? isCarried : last?.putusan === 'terutang'
      return meansFailed(last) && isOwedAgain && unsent === 0 ? reports.flatMap(({ of }) => of.ids) : []
    }),
  )
  return failures.filter(
    ({ pembayaran_id, ownDay = '', placed }) => ids.has(pembayaran_id) && ownDay > placed.report.row.tanggal,
  )
}

/** The payments whose amount is still owed. */
async function selectStillOwed(act: Act, book: Book, payments: readonly Outcome[]): Promise<Outcome[]> {
  const lines = await settleLines(act, book, listHolderIds(payments))
  const byReport = Map.groupBy(
    lines.flatMap((line) => line.reports.flatMap(({ of }) => of.ids.map((id) => ({ id, line })))),
    ({ id }) => id,
  )
  const taken = new Map<string, number>()
  return payments.filter((one) => {
    const { periode, jumlah } = one.placed.report.row
    const key = `${one.placed.holder_id} ${periode}`
    const sum = (taken.get(key) ?? 0) + (jumlah ?? 0)
    const owed = sumBy(byReport.get(one.pembayaran_id) ?? [], ({ line }) => line.owed - line.paid)
    if (sum <= owed) taken.set(key, sum)
    return sum <= owed
  })
}

function listHolderIds(outcomes: readonly Outcome[]): string[] {
  return [...new Set(outcomes.map(({ placed }) => placed.holder_id))]
}
