import { type RawBuilder, sql } from 'kysely'
import type { Cut, Entry } from '../../../core/kepesertaan/hak/entries.ts'
import { findWithoutOrder } from '../../../core/kepesertaan/perintah/order-store.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { listPeriod } from '../../../core/aturan/owed-months.ts'
import { isAnswered, type StoredReport } from '../laporan/stored-reports.ts'
import { isAbout, type Priced, type Report } from './settle.ts'

/** Of a row of `penerima_berkas`. */
export const IS_HANDED_OVER: RawBuilder<boolean> = sql`sidik is not null and guna = 'serahkan'
  and diperintahkan and isi_daftar in ('semua', 'perubahan')`

/** A region's first whole list of a month. */
interface HandedOver {
  periode: string
  wilayah: string
  waktu: Date
}

/** Oldest first. A list whose orders are still to be written says nothing yet. */
export async function findHandedOver(
  { tx }: Act,
  { kode_kabkota, program }: Omit<Cut, 'periode'>,
): Promise<HandedOver[]> {
  const { rows } = await sql<HandedOver>`
    select left(periode, 7) as periode, wilayah, min(waktu) as waktu from penerima_berkas
    where kode_kabkota = ${kode_kabkota} and program = ${program} and ${IS_HANDED_OVER}
    group by 1, 2 order by 3`.execute(tx)
  return rows
}

/**
 * The claims that no list has ordered, each with the time from which a report about it needs an order: for a line, since a
 * list of its period and village was handed over; for an arrear, since any list of its village was. Before that, somebody
 * may well pay by a list from elsewhere. `entries`: those of the lines' places.
 */
export async function findUnordered<T extends Priced>(
  act: Act,
  ledger: Omit<Cut, 'periode'>,
  claims: readonly T[],
  entries: readonly Entry[],
): Promise<Map<T, Date>> {
  const unordered = new Map<T, Date>()
  const open = claims.filter((one) => one.owed !== 0 && (one.isLine || isUnsent(one)))
  const lists = open.length > 0 ? await findHandedOver(act, ledger) : []
  if (lists.length === 0) return unordered
  const add = (claim: T, among: readonly HandedOver[]): void => {
    const first = among.find(({ wilayah }) => claim.kode_desa.startsWith(wilayah))?.waktu
    // what was reported before a reissue is about the order that failed
    const isReissued = !claim.isLine && ['gagal', 'ulang'].includes(claim.sebab)
    if (first)
      unordered.set(claim, isReissued && claim.waktu >= first ? new Date(claim.waktu.getTime() + 1) : first)
  }
  const periodOf = ({ periode }: { periode: string }): string =>
    listPeriod(ledger.program, periode)[0] ?? periode
  for (const claim of open) if (!claim.isLine) add(claim, lists)
  for (const [periode, lines] of Map.groupBy(
    open.filter(({ isLine }) => isLine),
    periodOf,
  )) {
    const own = lists.filter((one) => periodOf(one) === periode)
    if (own.length === 0) continue
    const missing = await findWithoutOrder(act, { ...ledger, periode }, lines)
    // a mover's order may be the other regency's
    for (const entry of missing.size > 0 ? entries : [])
      if (
        ['datang', 'pindah'].includes(entry.sebab) &&
        periodOf({ periode: entry.periode.slice(0, 7) }) === periode
      )
        missing.delete(entry.tempat_id)
    for (const line of lines) if (missing.has(line.tempat_id)) add(line, own)
  }
  return unordered
}

export function isUnsent({ keluar }: Priced): boolean {
  return keluar === null || (keluar.berkas_id === null && !['pindah', 'daftar'].includes(keluar.lewat))
}

export function lacksOrder(report: StoredReport, since: Date | undefined): boolean {
  return (
    since !== undefined && report.needsOrder === true && report.keadaan === 'dibayar' && report.waktu >= since
  )
}

/** A report is about an unsent top-up if it has that amount, and follows a payment for the whole period. */
export function findEarlyIds(topUp: Priced, since: Date, reports: readonly StoredReport[]): string[] {
  const period = listPeriod(topUp.program, topUp.periode)
  const paid = reports.filter(({ keadaan, periode }) => keadaan === 'dibayar' && period.includes(periode))
  const own = paid.find(({ months, denied }) => !denied && (months ?? period.length) >= period.length)
  return paid
    .filter((one) => own && one !== own && one.jumlah === topUp.owed)
    .filter((one) => one.waktu >= topUp.waktu && lacksOrder(one, since))
    .flatMap(({ ids }) => ids)
}

/** What was reported as paid for a claim without an order. */
export interface Unordered {
  reports: StoredReport[]
  /** The rupiah of those that two officers have not answered. They settle nothing, and the claim is not sent. */
  held: number
}

/** Takes the unanswered ones out of what a claim's reports have left. */
export function takeUnordered(claim: Priced, since: Date, shares: readonly Report[]): Unordered | undefined {
  const own = shares.filter((one) => one.left > 0 && lacksOrder(one.of, since) && isAbout(claim, one))
  if (own.length === 0) return undefined
  let held = 0
  for (const share of own.filter(({ of, periode }) => !isAnswered(of, of.accepted, periode))) {
    held += share.left
    share.left = 0
  }
  return { reports: own.map(({ of }) => of), held }
}
