import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../../platform/db/scopes.ts'
import type { Anggaran } from '../../../../core/kepesertaan/anggaran.ts'
import { isRedirectedSql } from '../../../../core/kepesertaan/denied-reports.ts'
import { listMonthsFrom } from '../../../../core/aturan/owed-months.ts'
import type { Attributed } from '../report-types.ts'
import type { Programs } from '../programs.ts'
import type { PaymentRow } from '../payment-row.ts'
import { fitsAccount } from './account-number.ts'
import { findTransferOrders, type TransferOrder } from './find-orders.ts'

/**
 * Marks each payment that went to another account than its place's order has, whatever name stands beside it, and each return of
 * such a payment.
 */
export async function markRedirected(
  act: Act,
  all: readonly Attributed[],
  { byBank }: Programs,
): Promise<void> {
  const inState = (keadaan: PaymentRow['keadaan']): Attributed[] =>
    all.filter(({ row }) => row.rekening && row.keadaan === keadaan)
  const transfers = [...inState('dibayar'), ...inState('dikembalikan')]
  for (const [program, own] of Map.groupBy(transfers, ({ row }) => row.program)) {
    const anggaran = byBank.get(program)
    const orders = anggaran ? await findTransferOrders(act, anggaran) : []
    const byPayee = Map.groupBy(orders, ({ individu_id }) => individu_id)
    const byHolder = Map.groupBy(orders, ({ holder_id }) => holder_id)
    const hasReturns = own.some(({ row }) => row.keadaan === 'dikembalikan')
    const misdirected = anggaran && hasReturns ? await findMisdirected(act, anggaran) : new Set<string>()
    for (const attributed of own) {
      const { row, report } = attributed
      if (!report || report.doubt === 'asing') continue
      const months = listMonthsFrom(row.periode, row.jumlah_bulan ?? 1)
      // a row under another member's NIK would settle the family's place too
      const ordered = [
        byPayee.get(report.one.individu_id ?? ''),
        byHolder.get(report.whose.keluarga_id ?? ''),
      ]
        .map((some = []) => some.filter(({ periode }) => months.includes(periode)))
        .find((some) => some.length > 0)
      if (!ordered || isAsOrdered(row, ordered)) continue
      const place = `${ordered[0]?.holder_id} ${row.periode}`
      if (row.keadaan === 'dibayar') misdirected.add(place)
      else if (!misdirected.has(place)) continue
      report.ditandai = 'rekening_lain'
      report.doubt = null
      attributed.otherName = null
    }
  }
}

/** The holders and periods of the stored payments to another account, sealed people's too. */
async function findMisdirected(act: Act, { program, kode_kabkota }: Anggaran): Promise<Set<string>> {
  const { rows } = await withScope(act, SCOPE.reconciliation, () =>
    sql<{ holder_id: string; periode: string }>`
      select coalesce(individu_id, keluarga_id) as holder_id, periode from pembayaran
      where kode_kabkota = ${kode_kabkota} and program = ${program} and keadaan = 'dibayar'
        and ${isRedirectedSql('pembayaran')}`.execute(act.tx),
  )
  return new Set(rows.map(({ holder_id, periode }) => `${holder_id} ${periode}`))
}

/** An order holds until the day of the next. */
function isAsOrdered({ rekening = '', tanggal }: PaymentRow, orders: readonly TransferOrder[]): boolean {
  return orders.some((one, at) => {
    const next = orders.slice(at + 1).find(({ periode }) => periode === one.periode)
    return fitsAccount(one.rekening, rekening) && tanggal <= (next?.day ?? tanggal)
  })
}
