import { FAILED, KEADAAN } from '../keadaan.ts'
import type { LedgerRow } from '../passbook.ts'
import type { Payment } from '../payment-store.ts'
import { listRowMonths } from './row-months.ts'
import { shareOf } from '../laporan/stored-reports.ts'
import { listMonthsFrom } from '../../penetapan/owed/owed-months.ts'
import { sumBy } from '../../../platform/lib/sum.ts'

type Settled = NonNullable<LedgerRow['settled']>

/** One period of a programme, with its reports, newest first. */
export interface BookRow extends Omit<LedgerRow, 'settled'>, Settled {
  news: readonly Payment[]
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
  return periods
    .map(({ settled, ...row }) => {
      const news = payments.filter((one) => monthsOf(one).some((month) => row.months.includes(month)))
      return { ...row, news, ...(settled ?? sumReports(row, news)) }
    })
    .toSorted((a, b) => String(b.months[0]).localeCompare(String(a.months[0])))
}

function monthsOf({ program, periode, jumlah_bulan = null }: Payment): string[] {
  return listRowMonths({ program, periode, jumlah_bulan }).toSorted()
}

function sumReports({ months, owed }: LedgerRow, news: readonly Payment[]): Settled {
  let net = 0
  for (const { keadaan, jumlah, periode, jumlah_bulan } of news.toReversed()) {
    const spanned = listMonthsFrom(periode, jumlah_bulan ?? 1)
    const inside = spanned.filter((month) => months.includes(month))
    const share = jumlah ? sumBy(inside, (month) => shareOf(jumlah, spanned.length, month)) : null
    if (keadaan === 'dibayar') net += share ?? Infinity
    else if (FAILED.includes(keadaan)) net = share === null ? 0 : Math.max(net - share, 0)
  }
  return { paid: net > 0 && net < Infinity ? net : null, isPaid: net > 0 && net >= (owed ?? 0) }
}

/** A failure that was made good, or the refund of an excess, holds nothing back. */
export function findHeld([newest]: readonly Payment[], rows: readonly BookRow[]): Payment | null {
  if (!newest || !isHeld(newest)) return null
  const isSettled = rows.every(
    ({ news, owed, isPaid }) => !news.includes(newest) || (owed !== null && isPaid),
  )
  return FAILED.includes(newest.keadaan) && isSettled ? null : newest
}

/** A status that we don't know may be a flag too. */
export function isHeld({ keadaan }: Payment): boolean {
  return KEADAAN[keadaan].next === 'orangnya' || keadaan === 'lain'
}
