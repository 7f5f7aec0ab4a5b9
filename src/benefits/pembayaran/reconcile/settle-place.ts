import { sumBy } from '../../../platform/lib/sum.ts'
import { listMonthsFrom } from '../../../core/aturan/owed-months.ts'
import { byTime, type StoredReport } from '../laporan/stored-reports.ts'
import { movesMoney, partOf, settle, takeRefunds } from '../susulan/settle.ts'
import type { Period } from './book.ts'
import type { Place } from './find-places.ts'
import type { Amounts, PeriodReport } from './line.ts'
import { shareOf } from '../laporan/divide-sum.ts'

/** Each of these reports that touches the period, with its rupiah there. */
export function selectReports(period: Period, reports: readonly StoredReport[]): PeriodReport[] {
  const selected: PeriodReport[] = []
  for (const of of reports.length > 1 ? [...new Set(reports)].toSorted(byTime) : reports) {
    const { inside, jumlah } = findShare(period, of)
    if (inside.length > 0) selected.push({ of: applyAnswers(of, inside), jumlah })
  }
  return selected.some(({ of }) => of.ditandai === 'rekening_lain') ? markRecovered(selected) : selected
}

/** A report's months that lie in the period, and its rupiah for them. */
export function findShare(
  period: Period,
  { periode, months, jumlah, parts }: Pick<StoredReport, 'periode' | 'months' | 'jumlah' | 'parts'>,
): { inside: string[]; jumlah: number | null } {
  const spanned = listMonthsFrom(periode, months ?? 1)
  const inside = spanned.filter((month) => period.months.includes(month))
  return {
    inside,
    jumlah: jumlah && sumBy(inside, (month) => parts?.get(month) ?? shareOf(jumlah, spanned.length, month)),
  }
}

/** Returns from another account come first, because a line's last report says what became of the payee's own money. */
function markRecovered(reports: PeriodReport[]): PeriodReport[] {
  if (!reports.some(isMisdirected)) return reports
  const returns = reports.filter(({ of }) => of.ditandai === 'rekening_lain' && of.keadaan === 'dikembalikan')
  const recovered = returns.map(
    ({ of, jumlah }): PeriodReport => ({
      of: { ...of, keadaan: 'lain', kata_pengirim: null, isRecovered: true },
      jumlah,
    }),
  )
  return [...recovered, ...reports.filter((one) => !returns.includes(one))]
}

/** It went to another account, and nobody has found that it reached the payee. */
export function isMisdirected({ of }: PeriodReport): boolean {
  return of.ditandai === 'rekening_lain' && Boolean(of.isHeld ?? of.isDenied)
}

/** The rupiah that are still in other accounts. A return without an amount is of all. */
export function sumMisdirected(reports: readonly PeriodReport[]): number {
  const sent = sumBy(reports.filter(isMisdirected), ({ jumlah }) => jumlah ?? 0)
  const back = sumBy(reports, ({ of, jumlah }) => (of.isRecovered ? (jumlah ?? sent) : 0))
  return Math.max(sent - back, 0)
}

function applyAnswers(of: StoredReport, months: readonly string[]): StoredReport {
  if (of.ditandai === 'rekening_lain' && of.keadaan === 'dikembalikan') return of
  if (of.denied?.some((month) => months.includes(month))) return { ...of, keadaan: 'lain', isDenied: true }
  const isHeld = of.ditandai === 'rekening_lain' && !of.accepted?.some((month) => months.includes(month))
  return isHeld ? { ...of, keadaan: 'lain', isHeld } : of
}

/** Sets a place against its reports. Of an unknown amount, what was paid counts as owed, up to `most`. */
export function settlePlace(place: Place, reports: readonly PeriodReport[]): Amounts {
  const { paid, returned } = place.balance ?? settleAlone(place, withoutHeld(place, reports))
  const cancelled = place.balance?.cancelled ?? place.writeOff?.jumlah ?? 0
  const net = paid - returned
  const owed = place.owed ?? Math.min(net - (place.writeOff?.paidSince ?? 0), place.most ?? net) + cancelled
  const rest = owed - net - cancelled
  return {
    owed,
    paid: net,
    excess: Math.max(-rest, 0),
    outstanding: Math.max(rest, 0),
    cancelled,
    returned: sumSentBack(reports, returned, rest > 0 || returned === 0 ? owed : 0),
  }
}

function withoutHeld(
  { unordered, period }: Place,
  reports: readonly PeriodReport[],
): readonly PeriodReport[] {
  if (!unordered?.held) return reports
  return reports.filter(({ of }) => !unordered.reports.includes(of) || isAccepted(period, of))
}

/** Two officers have found it paid in this period, although no list had ordered it. */
export function isAccepted({ months }: Period, { accepted }: StoredReport): boolean {
  return accepted?.some((month) => months.includes(month)) ?? false
}

/** A failed transfer also takes a "paid" back, but returns nothing. A return without an amount is of what it has `undone`, or of the `whole`. */
function sumSentBack(reports: readonly PeriodReport[], undone: number, whole: number): number {
  const returns = reports.filter(({ of }) => of.keadaan === 'dikembalikan')
  const rupiah = sumBy(returns, ({ jumlah }) => jumlah ?? whole)
  return returns.some(({ jumlah }) => jumlah === null) ? Math.max(rupiah, undone) : rupiah
}

/** A place without arrears is one claim. */
export function settleAlone(
  { period, holder_id, owed }: Pick<Place, 'period' | 'holder_id' | 'owed'>,
  reports: readonly PeriodReport[],
): Pick<Amounts, 'paid' | 'returned'> {
  const shares = reports
    .filter(({ of }) => movesMoney(of))
    .map(({ of, jumlah }) =>
      Object.assign(partOf(of, period.periode, jumlah), { pemilik_id: holder_id, putusan: null }),
    )
  if (shares.length === 0) return { paid: 0, returned: 0 }
  const refunded = takeRefunds(owed ?? Infinity, shares)
  const { paid, returned } = settle(
    {
      owed,
      isLine: true,
      tambahan: false,
      sebab: 'gagal',
      keluar: null,
      waktu: period.opened,
      keluarga_id: holder_id,
      individu_id: holder_id,
    },
    shares,
  )
  const surplus = sumBy(shares, ({ keadaan, left }) => (keadaan === 'dibayar' ? left : 0))
  return { paid: paid + surplus + refunded, returned: returned + refunded }
}
