import { dateOf } from '../../../core/periode/wib.ts'
import { maxBy, sumBy } from '../../../platform/lib/sum.ts'
import type { StoredReport } from '../laporan/stored-reports.ts'
import { type Complaint, isPartlyPaid } from './complaints.ts'
import type { Evidence, Found } from './find-findings.ts'
import type { Place } from './find-places.ts'
import type { PeriodReport } from './line.ts'
import { isAccepted } from './settle-place.ts'

/** A claim, or the place of a programme made by form, which has none. */
type Doubted = { unordered?: Place['unordered'] | undefined }

/** The rupiah that are reported as paid without an order, and wait for two officers. */
export function sumHeld(place: Place): number {
  return sumBy<Doubted>(place.balance?.claims ?? [place], ({ unordered }) => unordered?.held ?? 0)
}

/** A payment that no list has ordered. Once answered, it stays in the account with that answer. */
export function judgeOrders({ place, reports }: Evidence): Found[] {
  if (place.source !== 'ledger') return []
  const doubted: readonly Doubted[] = place.balance?.claims ?? [place]
  const payments = doubted.flatMap(({ unordered }) => unordered?.reports ?? [])
  const isDenied = payments.length === 0
  const shown = reports.filter(({ of }) => (isDenied ? of.isDenied : payments.includes(of)))
  if (isDenied && shown.length === 0) return []
  const held = sumHeld(place)
  const waiting = payments.filter((one) => !isAccepted(place.period, one))
  const dated = isDenied ? shown.slice(0, 1).map(({ of }) => of) : payments
  // a debt may be found long after its report, and nobody could have answered before
  const debts = (place.balance?.claims ?? []).filter(
    (one) => one.unordered?.held && !one.isLine && one.sebab !== 'ditahan',
  )
  return [
    {
      jenis: 'tanpa_perintah',
      jumlah: held || sumReports(shown),
      sejak: new Date(maxBy([...dated, ...debts], ({ waktu }) => waktu.getTime())),
      isHeld: held > 0,
      dispute: { isDenied, payments: held > 0 ? waiting : payments },
    },
  ]
}

/** Money that went to another account than the order's. Once answered, it stays in the account with that answer. */
export function judgeAccounts({ reports }: Evidence): Found[] {
  const redirected = reports.filter(
    ({ of }) => of.ditandai === 'rekening_lain' && !of.isRecovered && of.keadaan !== 'dikembalikan',
  )
  if (redirected.length === 0) return []
  const held = redirected.filter(({ of }) => of.isHeld)
  const isHeld = held.length > 0
  const payments = (isHeld ? held : redirected).flatMap(({ of }) => (of.isDenied ? [] : of))
  return [
    {
      jenis: 'rekening_lain',
      jumlah: sumReports(isHeld ? held : redirected),
      sejak: new Date(maxBy(redirected, ({ of }) => of.waktu.getTime())),
      isHeld,
      dispute: { isDenied: payments.length === 0, payments },
    },
  ]
}

/** That aid did not arrive is a finding only where a report had called it paid. */
export function judgeComplaints(evidence: Evidence): Found[] {
  const { book, place } = evidence
  if (book.complaints.size === 0) return []
  const own = place.ids
    .flatMap((id) => book.complaints.get(id) ?? [])
    .filter(({ periode }) => place.period.months.includes(periode))
    .toSorted((a, b) => a.waktu.getTime() - b.waktu.getTime())
  if (own.length === 0) return []
  const cut = own.findLast(({ jenis }) => jenis === 'dipotong')
  const missing = judgeMissing(
    evidence,
    own.filter((one) => one.jenis === 'tidak_sampai' && !isLeftBehind(evidence, one)),
  )
  return cut ? [{ jenis: 'dipotong', jumlah: null, sejak: cut.waktu }, ...missing] : missing
}

/** A member who stayed can't know whether a sealed payee was paid, and any answer would tell him that she still is. */
function isLeftBehind({ book, place, reports }: Evidence, { rater_id }: Complaint): boolean {
  if (rater_id === place.individu_id) return false
  const isSealed = (id: string): boolean => book.hidden.get(id) === 2
  return !!rater_id && !isSealed(rater_id) && reports.some(({ of }) => isSealed(of.pemilik_id))
}

function judgeMissing({ book, reports, amounts }: Evidence, complaints: readonly Complaint[]): Found[] {
  const [first, last] = [complaints[0], complaints.at(-1)]
  if (!first || !last) return []
  const denied = reports.filter(({ of }) => of.isDenied)
  // the payment that makes up for a denied one may be of the complaint's own day
  const isDisputed = ({ keadaan, tanggal, waktu }: StoredReport): boolean =>
    keadaan === 'dibayar' && tanggal <= dateOf(last.waktu) && (denied.length === 0 || waktu < last.waktu)
  const payments = amounts.paid > 0 ? reports.map(({ of }) => of).filter(isDisputed) : []
  const isDenied = payments.length === 0
  const newest = payments.at(-1) ?? denied.at(-1)?.of
  if (!newest) return []
  const recorder = book.recorders.get(newest.berkas_id)
  const isPromised = recorder?.isHead && complaints.every(({ mayPassOn }) => !mayPassOn)
  const missing = isPartlyPaid(complaints) ? null : amounts.paid
  const received = reports.filter(({ of }) => of.ditandai === 'sebagian')
  const due = complaints.find(({ tenggat }) => tenggat)?.tenggat
  return [
    {
      jenis: 'tidak_sampai',
      jumlah: isDenied ? sumReports(denied) - sumReports(received) : missing,
      sejak: isDenied ? first.waktu : last.waktu,
      ...(due && { due }),
      dispute: { isDenied, payments, complaints, recorder: isPromised ? undefined : recorder },
    },
  ]
}

function sumReports(reports: readonly PeriodReport[]): number {
  return sumBy(reports, ({ jumlah }) => jumlah ?? 0)
}
