import type { Act } from '../../../../platform/audit/act.ts'
import { pace } from '../../../../platform/lib/memory/pace.ts'
import { isFillerDay } from '../filler-days.ts'
import { lockReports, type Sending } from '../sending.ts'
import type { Stored, Placed, Outcome } from '../report-types.ts'
import { type ReportPool, holderKeyOf, openHolderRows } from './report-pool.ts'
import { findStoredReports } from './find-stored.ts'
import { matchRepeatedRow } from './match-repeated.ts'
import { matchNewRow } from './match-new.ts'

/** Decides of each report whether it is new, repeated, advanced or corrected. Locks its regency until the act ends. */
export async function decideReports(act: Act, all: readonly Placed[], sending: Sending): Promise<Outcome[]> {
  const outcomes: Outcome[][] = []
  const byRegency = Map.groupBy(all, ({ report }) => report.one.kode_kabkota)
  for (const kode_kabkota of [...byRegency.keys()].toSorted()) {
    await lockReports(act, kode_kabkota)
    outcomes.push(await matchStored(act, kode_kabkota, byRegency.get(kode_kabkota) ?? [], sending))
  }
  return outcomes.flat()
}

/**
 * Sets the reports of one regency against what is stored. Each stored payment is repeated or replaced by one row at most.
 * A row for which no `ulangan` is left has no match.
 */
async function matchStored(
  act: Act,
  kode_kabkota: string,
  all: readonly Placed[],
  sending: Sending,
): Promise<Outcome[]> {
  const stored = await findStoredReports(act, kode_kabkota, all)
  const pool: ReportPool = {
    keystore: act.keystore,
    sending,
    held: new Map(),
    holders: new Set(),
    ids: new Set(stored.map(({ pembayaran_id }) => pembayaran_id)),
    mayCorrect: !act.actor.isUnconfirmed,
  }
  for (const one of stored) {
    if (one.berlaku) openHolderRows(pool, one).counted.push(one)
    else if (sending.sameFiles.has(one.berkas_id)) openHolderRows(pool, one).undone.push(one)
  }
  reuseStoredDays(all, stored, sending)
  const matches = new Map<Placed, Outcome | null>()
  // who repeats a row in every column has the first claim to it
  for (const isExact of stored.length > 0 ? [true, false] : [])
    for (const placed of all) {
      await pace()
      const match = matches.has(placed) ? null : matchRepeatedRow(pool, placed, isExact)
      if (match) matches.set(placed, match)
    }
  for (const placed of all.filter((one) => !matches.has(one)).toSorted(byDay)) {
    await pace()
    matches.set(placed, matchRepeatedRow(pool, placed, false) ?? matchNewRow(pool, placed))
  }
  return all.flatMap((placed) => matches.get(placed) ?? [])
}

/** A payment without a day gets its list's, and a later list has another. So it takes the day under which it is stored. */
function reuseStoredDays(all: readonly Placed[], stored: readonly Stored[], { sameFiles }: Sending): void {
  const days = new Map(
    stored
      .filter((old) => old.keadaan === 'dibayar' && (old.berlaku || sameFiles.has(old.berkas_id)))
      // an earlier release stored the placeholder itself
      .filter((old) => old.tanggal_ragu === 'kosong' || isFillerDay(old.tanggal))
      .map((old) => [`${holderKeyOf(old.pemilik_id, old)} ${old.jumlah}`, old.tanggal]),
  )
  for (const { report, holder_id } of all) {
    const { row } = report
    if (row.tanggal_ragu === 'kosong')
      row.tanggal = days.get(`${holderKeyOf(holder_id, row)} ${row.jumlah}`) ?? row.tanggal
  }
}

/** A failure comes before a payment of its day, which may then be the second attempt. */
function byDay({ report: { row: a } }: Placed, { report: { row: b } }: Placed): number {
  if (a.tanggal !== b.tanggal) return a.tanggal < b.tanggal ? -1 : 1
  return Number(a.keadaan === 'dibayar') - Number(b.keadaan === 'dibayar')
}
