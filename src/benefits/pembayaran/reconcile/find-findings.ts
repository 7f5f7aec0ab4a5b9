import { addDays } from '../../../platform/lib/date.ts'
import { maxBy, sumBy } from '../../../platform/lib/sum.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { dueAfter } from '../../../core/work/work.ts'
import { listMonthsFrom } from '../../../core/aturan/owed-months.ts'
import type { PayeeDeath } from '../gone/date-first-reports.ts'
import { wasMadeGood } from '../laporan/stored-reports.ts'
import type { Claim } from '../susulan/claims.ts'
import type { Book } from './book.ts'
import type { Place } from './find-places.ts'
import type { Amounts, Dispute, FindingKind, LineState, PeriodReport } from './line.ts'
import { settleAlone } from './settle-place.ts'
import { sumHeld } from './judge-disputes.ts'
import { sumInstalments } from './instalments.ts'
import { findPayeesDeath, findReportsPayee, isPaidToHeir, listPaidToDead } from './paid-dead.ts'
import { isOutstanding, type Unsent } from './match-orders.ts'
import { meaningOfReport, meansFailed, meansUndelivered } from '../meaning/meaning.ts'

/** A finding is answered within so many days. */
export const ANSWER_DAYS = 14
/** National aid that lies untouched returns to the treasury after about 105 days, so somebody must ask long before. */
const UNUSED_DAYS = 30
/** A bank has so long to report a list of arrears. */
const ARREARS_DAYS = 30
const EXCESSES: readonly FindingKind[] = ['tanpa_hak', 'lebih', 'dua_kali']

/** A place with its reports, and the deaths of the people whom they name. */
export interface Evidence {
  book: Book
  place: Place
  amounts: Amounts
  reports: readonly PeriodReport[]
  deaths: ReadonlyMap<string, PayeeDeath>
  /** Only of a place with something outstanding. */
  unsent?: Unsent | undefined
}

/** A finding before its owner and resolution are known. */
export interface Found {
  jenis: FindingKind
  jumlah: number | null
  sejak: Date
  /** The newest report that shows it. */
  report?: PeriodReport | undefined
  due?: Date
  /** It is none before this day. */
  from?: string | undefined
  /** The head has it as a failure to decide. */
  isForArrears?: boolean
  /** Money waits for it, whatever was answered before. */
  isHeld?: boolean
  /** Of unplanned aid, whose answers may be about other hand-outs: whether a write-off holds for these. */
  isWrittenOff?: boolean
  dispute?: Dispute
  deceased_id?: string | null
}

/** What is wrong with the payments that were reported. */
export function judgePayments(evidence: Evidence): Found[] {
  const { book, place, amounts, reports } = evidence
  const payments = reports.filter(({ of }) => of.keadaan === 'dibayar')
  const reported = amounts.paid + sumHeld(place)
  const found: Found[] = []
  const add = (jenis: FindingKind, shown: readonly PeriodReport[], jumlah?: number, since?: Date): void => {
    const report = shown.at(-1)
    if (!report) return
    const newest = Math.max(
      maxBy(shown, ({ of }) => of.waktu.getTime()),
      since?.getTime() ?? 0,
      // an earlier answer does not cover the excess that a correction makes
      EXCESSES.includes(jenis) ? (place.balance?.claims[0]?.decision?.waktu.getTime() ?? 0) : 0,
    )
    const rupiah =
      jumlah ??
      Math.min(
        reported,
        sumBy(shown, (one) => one.jumlah ?? 0),
      )
    found.push({ jenis, jumlah: rupiah, sejak: new Date(newest), report })
  }
  const corrected = reports.filter(({ of }) => of.ditandai === 'ralat' || of.correctedAt)
  add('diralat', corrected, undefined, corrected.findLast(({ of }) => of.correctedAt)?.of.correctedAt)
  const refunds = [...reports.filter(({ of }) => of.isRecovered), ...findRefunds(place, reports)]
  add(
    'disetor',
    refunds,
    sumBy(refunds, ({ jumlah }) => jumlah ?? 0),
  )
  if (reported === 0) return found
  const afterDeath = judgeDeaths(evidence, reported)
  found.push(...afterDeath)
  add(
    'pengambil_lain',
    payments.filter((one) => isPaidToStranger(evidence, one)),
  )
  add(
    'nama_lain',
    payments.filter(({ of }) => of.ditandai === 'nama_lain'),
  )
  add('keterangan', payments.filter(isContradicted))
  add(
    'sebelum_dibuka',
    payments.filter(({ of }) => of.tanggal_ragu === 'dini'),
  )
  const again = reports.length > 1 ? sumAgain(place, reports, amounts.paid) : 0
  const twiceSince = book.paidElsewhere.get(`${place.period.periode} ${place.holder_id}`)?.twiceSince
  if (twiceSince && amounts.paid > 0) add('dua_kali', payments, amounts.paid, twiceSince)
  else if (place.owed === 0) {
    if (afterDeath.length === 0 && amounts.paid > 0) add('tanpa_hak', payments, amounts.paid)
  } else if (place.owed === null) {
    if (amounts.excess > again) add('lebih', payments, amounts.excess)
    else if (again > 0) add('dua_kali', payments, again)
  } else if (amounts.excess > 0) {
    const isTwice = again > 0 && payments.every(({ jumlah }) => (jumlah ?? 0) <= amounts.owed)
    add(isTwice ? 'dua_kali' : 'lebih', payments, amounts.excess)
  }
  return found
}

function judgeDeaths(evidence: Evidence, reported: number): Found[] {
  const payments = listPaidToDead(evidence)
  const [first, report] = [payments[0], payments.at(-1)]
  if (!first || !report) return []
  const stored = maxBy(payments, ({ of }) => of.waktu.getTime())
  const known = findPayeesDeath(evidence, first)?.waktu.getTime() ?? 0
  const rupiah = sumBy(payments, ({ jumlah }) => jumlah ?? 0)
  return [
    {
      jenis: 'meninggal',
      jumlah: Math.min(reported, rupiah),
      sejak: new Date(Math.max(stored, known)),
      report,
      deceased_id: findReportsPayee(evidence.place, report),
    },
  ]
}

function isPaidToStranger(evidence: Evidence, payment: PeriodReport): boolean {
  const { ditandai } = payment.of
  return ditandai === 'pengambil_lain' || (ditandai === 'pengganti' && !isPaidToHeir(evidence, payment))
}

/** The finding about another account has quoted its row's remark. */
function isContradicted({ of }: PeriodReport): boolean {
  return of.ditandai === 'keterangan' || (Boolean(of.keterangan) && of.ditandai !== 'rekening_lain')
}

/** What was paid for a month a second time, also after a payment in another way. */
function sumAgain(place: Place, reports: readonly PeriodReport[], paid: number): number {
  const payments = reports.filter(({ of }) => of.keadaan === 'dibayar')
  const [first] = reports
    .filter(({ of }) => of.putusan === 'dibayar' && of.diputus_pada)
    .toSorted((a, b) => Number(a.of.diputus_pada) - Number(b.of.diputus_pada))
  const late = first ? payments.filter((payment) => wasMadeGood(first.of, payment.of)) : []
  // a failure that is owed again has told the amount of its arrears
  const reissued = maxBy(reports, ({ of, jumlah }) => (of.putusan === 'terutang' ? (jumlah ?? 0) : 0))
  return Math.max(
    payments.length > 1 ? paid - Math.max(sumOnce(place, payments), reissued) : 0,
    sumBy(late, ({ jumlah }) => jumlah ?? 0),
  )
}

/** The returns and failures that lowered an excess of an earlier file, with the rupiah. One sender's word would end its finding. */
function findRefunds(place: Place, reports: readonly PeriodReport[]): PeriodReport[] {
  if (reports.length < 2) return []
  const losses = reports.filter(({ of }) => meansFailed(of))
  return [...Map.groupBy(losses, ({ of }) => of.berkas_id).values()].flatMap((own) => {
    const last = own.at(-1)?.of
    if (!last) return []
    const before = reports.filter(({ of }) => of.berkas_id !== last.berkas_id && of.waktu <= last.waktu)
    const counted = new Set([...before, ...own])
    const after = reports.filter((one) => counted.has(one))
    const jumlah = sumExcess(place, before) - sumExcess(place, after)
    return jumlah > 0 ? { of: last, jumlah } : []
  })
}

/** By these reports alone. An unknown amount is taken as one payment, up to `most`. */
function sumExcess(place: Place, reports: readonly PeriodReport[]): number {
  const payments = reports.filter(({ of }) => of.keadaan === 'dibayar')
  if (payments.length === 0) return 0
  const { paid, returned } = settleAlone(place, reports)
  return Math.max(
    paid - returned - (place.owed ?? Math.min(sumOnce(place, payments), place.most ?? Infinity)),
    0,
  )
}

/** The instalments, or the largest payment of each month, added up. One that names no number of months is for the whole period. */
function sumOnce(place: Place, payments: readonly PeriodReport[]): number {
  const { months } = place.period
  const shareIn = (month: string, { of, jumlah }: PeriodReport): number => {
    const named = of.months === null ? months : listMonthsFrom(of.periode, of.months)
    const own = months.filter((one) => named.includes(one))
    return own.includes(month) ? (jumlah ?? 0) / own.length : 0
  }
  const largest = Math.round(sumBy(months, (month) => maxBy(payments, (one) => shareIn(month, one))))
  return Math.max(largest, sumInstalments(place, payments))
}

/** Where a place's money is, and why it has not arrived if somebody has to look into that. */
export function judgeShortfall(evidence: Evidence): { state: LineState; found?: Found } {
  const { book, place, amounts, reports, deaths } = evidence
  if (place.source === 'laporan' && place.owed === 0) return { state: 'tanpa_hak' }
  if (sumHeld(place) > 0) return { state: 'ditahan' }
  const claims = place.balance?.claims ?? []
  const isOpen =
    place.owed === null
      ? isOutstanding(place, amounts) || claims.some((one) => one.failure)
      : amounts.outstanding > 0
  if (!isOpen) return judgeSettled(evidence)
  if (reports.some(({ of }) => of.isHeld)) return { state: 'ditahan' }
  const jumlah = place.owed === null ? null : amounts.outstanding
  const death = book.scheme.anggaran && amounts.paid === 0 ? deaths.get(place.individu_id ?? '') : undefined
  if (death) return { state: 'ditahan', found: { jenis: 'ditahan', jumlah, sejak: death.waktu } }
  // what is owed as an arrear has its own work until a list has carried it
  const open = claims.filter(({ outstanding }) => outstanding !== 0)
  const isWaiting =
    claims.length > 0 && open.every((one) => !one.isLine && !one.keluar?.berkas_id && !one.failure)
  const reason = judgeLastReport(evidence, jumlah)
  if (isWaiting) return { state: reason?.state ?? 'ditahan' }
  const left = findLastExit(open)
  const last = reports.at(-1)?.of
  if (reason && (!left || !last || last.waktu >= left || claims.some((one) => one.failure))) return reason
  const whole = claims.filter(({ tambahan }) => !tambahan)
  const isPartial =
    claims.length === 0 || (whole.some((one) => one.paid > 0) && open.some((one) => !one.tambahan))
  const report = reports.findLast(({ of }) => of.keadaan === 'dibayar')
  if (amounts.paid > 0 && isPartial && report && (!left || report.of.waktu >= left))
    return { state: 'sebagian', found: { jenis: 'kurang', jumlah, sejak: report.of.waktu, report } }
  // a sum for several periods has run out before this one
  if (report?.jumlah === 0 && !left)
    return { state: 'belum', found: { jenis: 'kurang', jumlah, sejak: report.of.waktu, report } }
  const state = amounts.paid > 0 ? 'sebagian' : 'belum'
  if (left) {
    const from = addDays(dateOf(left), ARREARS_DAYS)
    return {
      state,
      found: { jenis: 'tanpa_kabar', jumlah, sejak: left, from, due: dueAfter(from, ANSWER_DAYS) },
    }
  }
  const { isAwaited, opened, due } = place.period
  return isAwaited ? { state, found: { jenis: 'tanpa_kabar', jumlah, sejak: opened, due } } : { state }
}

/** Money that was paid into an account may still lie there, or its card at the bank. */
function judgeSettled(evidence: Evidence): { state: LineState; found?: Found } {
  const { paid, cancelled } = evidence.amounts
  const { owed, writeOff } = evidence.place
  if (writeOff && paid > 0) return { state: 'dibayar' }
  if (paid === 0) return { state: cancelled > 0 || owed === 0 || writeOff ? 'gugur' : 'dibayar' }
  const reason = judgeLastReport(evidence, paid)
  return reason?.state === 'tidak_diambil' ? { state: 'dibayar', found: reason.found } : { state: 'dibayar' }
}

/** When the last of these went out as an arrear. */
function findLastExit(claims: readonly Claim[]): Date | null {
  const times = claims.flatMap(({ keluar }) => (keluar?.berkas_id ? Date.parse(keluar.waktu) : []))
  return times.length > 0 ? new Date(Math.max(...times)) : null
}

/** Undefined unless the newest report says why the money has not arrived. */
export function judgeLastReport(
  { book, place, reports }: Evidence,
  jumlah: number | null,
): { state: LineState; found: Found } | undefined {
  const report = reports.at(-1)
  if (!report) return undefined
  const { keadaan, waktu: sejak } = report.of
  const meaning = meaningOfReport(report.of)
  if (report.of.isDenied && book.scheme.anggaran)
    return { state: 'gagal', found: { jenis: 'gagal', jumlah, sejak, report } }
  if (meaning === 'kartu') return { state: 'tidak_diambil', found: { jenis: 'kartu', jumlah, sejak, report } }
  if (meaning === 'tidak_diambil') {
    const run = reports.slice(reports.findLastIndex(({ of }) => meaningOfReport(of) !== meaning) + 1)
    const { tanggal, waktu } = run[0]?.of ?? report.of
    const from = book.scheme.anggaran ? tanggal : addDays(tanggal, UNUSED_DAYS)
    const due = dueAfter(from > dateOf(waktu) ? from : waktu, ANSWER_DAYS)
    return {
      state: 'tidak_diambil',
      found: { jenis: 'tidak_dipakai', jumlah, sejak: waktu, report, from, due },
    }
  }
  if (!meansUndelivered(report.of)) return undefined
  const isForArrears = place.balance?.claims.some(({ failure }) => failure?.waiting.length) ?? false
  const state = keadaan === 'dikembalikan' ? keadaan : 'gagal'
  return { state, found: { jenis: 'gagal', jumlah, sejak, report, isForArrears } }
}
