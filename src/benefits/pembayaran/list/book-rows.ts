import type { LedgerRow } from '../passbook.ts'
import type { Payment } from '../payment-store.ts'
import { listRowMonths } from './row-months.ts'
import { divideSums, type Rate, shareOf } from '../laporan/divide-sum.ts'
import { listMonthsFrom } from '../../../core/aturan/owed-months.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { meaningOfReport, meansExcluded, meansFailed } from '../meaning/meaning.ts'

type Settled = NonNullable<LedgerRow['settled']>

/** One period of a programme, with its reports, newest first. */
export interface BookRow extends Omit<LedgerRow, 'settled'>, Settled {
  news: readonly Payment[]
  /** Of a family or regency that the reader has left. */
  isFormer?: true
}

/** One programme's periods, newest first. Months that only a report names get a row that says nothing of what is owed. */
export function listBookRows(ledger: readonly LedgerRow[], payments: readonly Payment[]): BookRow[] {
  const periods = [...ledger]
  for (const payment of payments.toSorted((a, b) => monthsOf(b).length - monthsOf(a).length)) {
    const all = monthsOf(payment)
    const free = all.filter((month) => periods.every(({ months }) => !months.includes(month)))
    // a booked month may lie between two free ones
    for (const months of Map.groupBy(free, (month, at) => all.indexOf(month) - at).values())
      periods.push({ program: payment.program, months, owed: null })
  }
  const parts = dividePayments(periods, payments)
  return periods
    .map(({ settled, ...row }) => {
      const news = payments.filter((one) =>
        monthsOf(one).some((month) => row.months.includes(month) && !one.denied?.includes(month)),
      )
      return { ...row, news, ...(settled ?? sumReports(row, news, parts)) }
    })
    .toSorted((a, b) => String(b.months[0]).localeCompare(String(a.months[0])))
}

function monthsOf({ program, periode, jumlah_bulan = null }: Payment): string[] {
  return listRowMonths({ program, periode, jumlah_bulan }).toSorted()
}

type Parts = Map<Payment, ReadonlyMap<string, number>>

/** By month, the rupiah of each sum for several rows. */
function dividePayments(rows: readonly LedgerRow[], payments: readonly Payment[]): Parts {
  const spans = Map.groupBy(payments.toReversed(), (one) => `${one.periode} ${one.jumlah_bulan}`)
  return new Map([...spans.values()].flatMap((same) => [...divideSums(same, listRates(rows, same))]))
}

/** Months whose amount the book doesn't have share what the others leave. */
function listRates(rows: readonly LedgerRow[], same: readonly Payment[]): Rate[] {
  const first = same.find(({ keadaan }) => keadaan === 'dibayar')
  if (!first?.jumlah) return []
  const spanned = listMonthsFrom(first.periode, first.jumlah_bulan ?? 1)
  const owed = spanned.map((month) => {
    const row = rows.find(({ months }) => months.includes(month))
    return row?.owed ? shareOf(row.owed, row.months.length, month) : null
  })
  const rest = Math.max(first.jumlah - sumBy(owed, (one) => one ?? 0), 0)
  const unknown = owed.filter((one) => one === null).length
  if (unknown === spanned.length) return []
  return spanned.map((month, at) => ({ months: [month], rupiah: owed[at] ?? shareOf(rest, unknown, month) }))
}

function sumReports({ months, owed }: LedgerRow, news: readonly Payment[], parts: Parts): Settled {
  let net = 0
  for (const payment of news.toReversed()) {
    const { keadaan, jumlah, periode, jumlah_bulan } = payment
    const spanned = listMonthsFrom(periode, jumlah_bulan ?? 1)
    const inside = spanned.filter((month) => months.includes(month))
    const share = jumlah
      ? sumBy(inside, (month) => parts.get(payment)?.get(month) ?? shareOf(jumlah, spanned.length, month))
      : null
    if (keadaan === 'dibayar') net += share ?? Infinity
    else if (meansFailed(payment)) net = share === null ? 0 : Math.max(net - share, 0)
  }
  return { paid: net > 0 && net < Infinity ? net : null, isPaid: net > 0 && net >= (owed ?? 0) }
}

/** A failure that was made good or written off, or the refund of an excess, holds nothing back. An exclusion outlasts its period. */
export function findHeld([newest]: readonly Payment[], rows: readonly BookRow[]): Payment | null {
  if (!newest || !isHeld(newest)) return null
  const own = rows.filter(({ news }) => news.includes(newest))
  if (own.length > 0 && own.every(({ isWrittenOff }) => isWrittenOff) && !meansExcluded(newest)) return null
  const isSettled = own.every(({ owed, isPaid, isWrittenOff }) => isWrittenOff || (owed !== null && isPaid))
  return meansFailed(newest) && isSettled ? null : newest
}

/** A status that we don't know may be a flag too. */
export function isHeld(payment: Payment): boolean {
  return !['dibayar', 'diproses'].includes(meaningOfReport(payment))
}
