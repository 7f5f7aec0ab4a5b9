import { readPeriode } from '../../../core/periode/wib.ts'
import { sum } from '../../../platform/lib/sum.ts'
import { MONTHS_IN } from '../../../core/aturan/owed-months.ts'
import { meansFailed, type ReportStatus } from '../meaning/meaning.ts'

/** Those months of one period that a report names, and the rupiah that they are owed together. */
export interface Rate {
  months: readonly string[]
  rupiah: number
}

interface Sum extends ReportStatus {
  jumlah: number | null
}

/**
 * By report and month, its rupiah. `reports`: one holder's about the same months, oldest first. Payments fill the periods in
 * order, and an excess begins again with the first. Nothing says which period a failure is about, so beside one, and unless
 * `inOrder`, every sum is divided in proportion to the rates. A report that is left out is divided evenly.
 */
export function divideSums<T extends Sum>(
  reports: readonly T[],
  rates: readonly Rate[],
  inOrder = true,
): Map<T, Map<string, number>> {
  const total = sum(rates.map(({ rupiah }) => rupiah))
  const fills = inOrder && !reports.some(meansFailed)
  const divided = new Map<T, Map<string, number>>()
  if (total === 0 || (!fills && hasOneRate(rates))) return divided
  let paid = 0
  for (const report of reports) {
    const { jumlah, keadaan } = report
    if (jumlah === null) continue
    const isFilling = fills && keadaan === 'dibayar'
    const parts = new Map<string, number>()
    let before = 0
    for (const { months, rupiah } of rates) {
      const part = isFilling
        ? fill(paid + jumlah, total, before, rupiah) - fill(paid, total, before, rupiah)
        : Math.round((jumlah * (before + rupiah)) / total) - Math.round((jumlah * before) / total)
      for (const month of months) parts.set(month, shareOf(part, months.length, month))
      before += rupiah
    }
    if (isFilling) paid += jumlah
    divided.set(report, parts)
  }
  return divided
}

export function hasOneRate(rates: readonly Rate[]): boolean {
  return new Set(rates.map(({ months, rupiah }) => rupiah / months.length)).size === 1
}

/** What a period of `rate` gets of an amount, when those ahead of it take `before` of each `total`. */
function fill(amount: number, total: number, before: number, rate: number): number {
  return Math.floor(amount / total) * rate + Math.min(Math.max((amount % total) - before, 0), rate)
}

/** One month's part of an amount for so many months, rounded so that the months add up to it. */
export function shareOf(amount: number, months: number, periode: string): number {
  if (amount % months === 0) return amount / months
  const { tahun, bulan } = readPeriode(periode)
  const before = (tahun * MONTHS_IN.tahun + bulan - 1) % months
  return Math.round((amount * (before + 1)) / months) - Math.round((amount * before) / months)
}
