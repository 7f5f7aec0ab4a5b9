import { maxBy, sumBy } from '../../../platform/lib/sum.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { type StoredReport, wasMadeGood } from '../laporan/stored-reports.ts'
import type { StoredArrear } from './susulan-store.ts'
import { meansFailed, type ReportStatus } from '../meaning/meaning.ts'

/** One month's part of a payment report. */
export interface Report extends Said, Pick<StoredReport, 'periode'> {
  of: StoredReport
  /** What no claim has taken of it. A failure without an amount has no end. */
  left: number
}

type Said = Pick<StoredReport, 'pemilik_id' | 'keadaan' | 'jumlah' | 'tanggal' | 'waktu' | 'putusan' | 'ids'>

/** What `settle` needs to know of a claim. */
type Due = Pick<
  Priced,
  'isLine' | 'owed' | 'tambahan' | 'sebab' | 'keluar' | 'waktu' | 'keluarga_id' | 'individu_id' | 'earlyIds'
>

export function movesMoney(report: ReportStatus): boolean {
  return report.keadaan === 'dibayar' || meansFailed(report)
}

export function partOf(of: StoredReport, periode: string, jumlah: number | null): Report {
  const { pemilik_id, keadaan, tanggal, waktu, ids, putusan } = of
  return { of, pemilik_id, keadaan, tanggal, waktu, ids, putusan, periode, jumlah, left: jumlah ?? Infinity }
}

/** An arrear, or a month of a list's own line in the same shape. */
export interface Priced extends Omit<StoredArrear, 'nilai_enc'> {
  isLine?: true | undefined
  /** In the unit of the programme's list, before corrections. Null: the programme's rate. */
  nilai: number | null
  /** Of a top-up that no list has carried: the reports that call it paid. */
  earlyIds?: readonly string[]
  /** Rupiah. Null: nobody here knows the amount. */
  owed: number | null
}

/** What the reports have made of a claim, in rupiah. */
export interface Settled {
  paid: number
  returned: number
  /** Without what has failed and is owed again as an arrear of its own. */
  outstanding: number | null
  /** What has failed since it went out, and is neither paid nor decided. `isWhole`: no report was about a part only. */
  failure: { jumlah: number | null; isWhole: boolean; waiting: string[] } | undefined
}

/** Takes a claim's share of its holders' reports of that month, oldest first. Each reported rupiah counts for one claim. */
export function settle(claim: Due, reports: readonly Report[]): Settled {
  const owed = claim.owed ?? Infinity
  let [paid, returned] = [0, 0]
  let losses = new Losses()
  for (const report of reports.filter((one) => one.left > 0 && isAbout(claim, one))) {
    const isPayment = report.keadaan === 'dibayar'
    const elsewhere = claim.owed === null || !isPayment ? 0 : losses.sumMadeGood(report.of)
    const taken = Math.min(report.left, isPayment ? Math.max(owed - paid + returned - elsewhere, 0) : owed)
    const isOut = claim.isLine || isSince(claim, report)
    if (report.jumlah !== null && (isPayment || isOut)) report.left -= taken
    if (isPayment) {
      paid += taken
      if (claim.owed === null || paid - returned === owed) losses = new Losses()
      continue
    }
    if (isOut) losses.add({ ...report, left: taken })
    // what was never reported as paid comes back first
    const lost = Math.max(taken, losses.total)
    returned = Math.min(paid, claim.owed === null ? returned + taken : Math.max(returned, paid - owed + lost))
  }
  const { failures } = losses
  if (failures.length === 0 && claim.owed !== null)
    return { paid, returned, outstanding: owed - paid + returned, failure: undefined }
  const decided = Map.groupBy(failures, ({ putusan }) => putusan ?? 'menunggu')
  const amountOf = (putusan: NonNullable<Report['putusan']>, most: number): number =>
    Math.min(sumLost(decided.get(putusan) ?? []), most)
  const open = owed - paid + returned
  const reissued = claim.owed === null ? 0 : amountOf('terutang', open)
  const madeGood = claim.owed === null ? 0 : amountOf('dibayar', open - reissued)
  const rest = open - reissued - madeGood
  const failed = amountOf('menunggu', rest)
  const failure = {
    jumlah: failed === Infinity ? null : failed,
    isWhole: failures.every(({ left }) => left === owed),
    waiting: failures.flatMap(({ putusan, ids }) => (putusan === 'menunggu' ? ids : [])),
  }
  const isClosed = failed === 0 && (paid > returned || failures.length > 0)
  const unknown = isClosed ? 0 : null
  return {
    paid: paid + madeGood,
    returned,
    outstanding: claim.owed === null ? unknown : rest,
    failure: failed > 0 ? failure : undefined,
  }
}

/** A claim's failures since it was last paid in full. Their sums are kept, since each further report asks for them. */
class Losses {
  readonly failures: Report[] = []
  #returned = 0
  #largest = 0
  readonly #decided: Report[] = []
  /** By the time at which a payment was stored. */
  readonly #madeGood = new Map<number, number>()

  add(failure: Report): void {
    this.failures.push(failure)
    if (failure.keadaan === 'dikembalikan') this.#returned += failure.left
    this.#largest = Math.max(this.#largest, failure.left)
    if (failure.of.putusan !== 'dibayar') return
    this.#decided.push(failure)
    this.#madeGood.clear()
  }

  /** As `sumLost` gives it. */
  get total(): number {
    return Math.max(this.#returned, this.#largest)
  }

  sumMadeGood(payment: StoredReport): number {
    if (this.#decided.length === 0) return 0
    const time = payment.waktu.getTime()
    const sum =
      this.#madeGood.get(time) ?? sumLost(this.#decided.filter(({ of }) => wasMadeGood(of, payment)))
    this.#madeGood.set(time, sum)
    return sum
  }
}

/** Cancels each return or failure against what had been paid above `owed` before it. Returns the rupiah that came back so. */
export function takeRefunds(owed: number, reports: readonly Report[]): number {
  let [net, refunded] = [0, 0]
  let last: number | null = null
  // the payments of which something is left
  const standing: Report[] = []
  for (const report of reports) {
    if (report.keadaan === 'dibayar') {
      net += report.left
      last = report.jumlah
      standing.push(report)
      continue
    }
    const excess = Math.max(net - owed, 0)
    // without an amount, a return is one of the excess if there is any, and a failure is that of the last transfer
    const lost = report.jumlah ?? ((report.keadaan === 'dikembalikan' ? excess : last) || net)
    let refund = Math.min(lost, report.left, excess)
    net = Math.max(net - lost, 0)
    report.left = refund > 0 && refund === lost ? 0 : report.left - refund
    refunded += refund
    for (let payment = standing.at(-1); payment && refund > 0; payment = standing.at(-1)) {
      const taken = Math.min(payment.left, refund)
      payment.left -= taken
      refund -= taken
      if (payment.left === 0) standing.pop()
    }
  }
  return refunded
}

/** The month's own payment settles no top-up, nor the arrear of somebody who has joined that family since. */
export function isAbout(claim: Due, report: Said): boolean {
  const { tambahan, sebab, owed, waktu, keluarga_id, individu_id } = claim
  const isOut = isSince(claim, report)
  if (!tambahan) return isOut || [keluarga_id, individu_id].includes(report.pemilik_id)
  const isEarly = report.ids.some((id) => claim.earlyIds?.includes(id))
  if (sebab !== 'gagal') return (isOut || isEarly) && report.jumlah === owed
  const isLater = isOut || (report.waktu >= waktu && report.tanggal >= dateOf(waktu))
  if (!isLater || owed === null) return isLater
  return report.keadaan === 'dibayar' ? report.jumlah === owed : (report.jumlah ?? 0) <= owed
}

/** It came after the arrear had left, and is not the report for which that is owed. */
export function isSince({ keluar, waktu }: Due, report: Said): boolean {
  const isCause = report.putusan === 'terutang' && report.waktu <= waktu
  return keluar !== null && report.waktu >= new Date(keluar.waktu) && !isCause
}

/** Returns add up. A transfer that failed may fail again, or come back, and is still the same money. */
export function sumLost(failures: readonly Report[]): number {
  const returns = failures.filter(({ keadaan }) => keadaan === 'dikembalikan')
  return Math.max(
    sumBy(returns, ({ left }) => left),
    maxBy(failures, ({ left }) => left),
  )
}
