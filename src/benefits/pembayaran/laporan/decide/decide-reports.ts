import type { Act } from '../../../../platform/audit/act.ts'
import { pace } from '../../../../platform/lib/memory/pace.ts'
import { lockReports, type Sending } from '../sending.ts'
import type { Placed, Outcome } from '../report-types.ts'
import { type ReportPool, openHolderRows } from './report-pool.ts'
import { findStoredReports } from './find-stored.ts'
import { matchRepeatedRow } from './match-repeated.ts'
import { createUndatedMatcher } from './match-undated.ts'
import { matchNewRow } from './match-new.ts'
import { matchRewordedFailure } from './match-reworded.ts'
import { findSecondInstalments } from './find-second-instalments.ts'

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
  const matches = new Map<Placed, Outcome | null>()
  for (const matchRepeat of stored.length > 0 ? listRepeatMatchers(pool, all) : [])
    for (const placed of all) {
      await pace()
      const match = matches.has(placed) ? null : matchRepeat(placed)
      if (match) matches.set(placed, match)
    }
  const repeats = [...matches.values()].filter((one) => one !== null)
  for (const repeat of sending.isCorrection ? [] : await findSecondInstalments(act, kode_kabkota, repeats))
    matches.set(repeat.placed, matchInstalment(pool, repeat))
  for (const placed of all.filter((one) => !matches.has(one)).toSorted(byDay)) {
    await pace()
    matches.set(placed, matchRepeatedRow(pool, placed, false) ?? matchNewRow(pool, placed))
  }
  return all.flatMap((placed) => matches.get(placed) ?? [])
}

/** It is a repeat, unless its sender says otherwise. */
function matchInstalment(pool: ReportPool, repeat: Outcome): Outcome | null {
  const { row } = repeat.placed.report
  const firstInstalment = row.tanggal
  if (!pool.sending.hasInstalments) return { ...repeat, firstInstalment }
  row.tanggal = repeat.ownDay ?? row.tanggal
  const match = matchNewRow(pool, repeat.placed)
  return match && { ...match, rival: [], firstInstalment }
}

/** Who repeats a row in every column has the first claim to it, and who lacks its day the last. */
function listRepeatMatchers(
  pool: ReportPool,
  all: readonly Placed[],
): ((placed: Placed) => Outcome | null)[] {
  return [
    (placed) => matchRepeatedRow(pool, placed, true),
    (placed) => matchRepeatedRow(pool, placed, false),
    createUndatedMatcher(pool, all),
    (placed) => matchRewordedFailure(pool, placed),
  ]
}

/** A failure comes before a payment of its day, which may then be the second attempt. */
function byDay({ report: { row: a } }: Placed, { report: { row: b } }: Placed): number {
  if (a.tanggal !== b.tanggal) return a.tanggal < b.tanggal ? -1 : 1
  return Number(a.keadaan === 'dibayar') - Number(b.keadaan === 'dibayar')
}
