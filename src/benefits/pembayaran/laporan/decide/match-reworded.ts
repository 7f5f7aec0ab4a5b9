import { codeOfReport, meansFailed } from '../../meaning/meaning.ts'
import type { Outcome, Placed, Stored } from '../report-types.ts'
import { claimReport, isReportClaimed, isSamePayer, listShelfViews, type ReportPool } from './report-pool.ts'
import type { Index } from './shelf.ts'

const ANY_DAY = '*'
const BY_FAILURE: Index = {
  keysOf: (old) => {
    const days = [old.tanggal, ANY_DAY, ...(old.tanggal_ragu === 'berkas' ? [''] : [])]
    return meansFailed(old) ? days.map((day) => `${codeOfReport(old)} ${day}`) : []
  },
}

/** A stored failure in other words is no second one, which would have the money sent once more. */
export function matchRewordedFailure(pool: ReportPool, placed: Placed): Outcome | null {
  const { row } = placed.report
  if (!meansFailed(row) || pool.sending.isCorrection) return null
  const isSame = (old: Stored): boolean =>
    old.kata_pengirim !== row.kata_pengirim &&
    (old.jumlah === null || row.jumlah === null || old.jumlah === row.jumlah) &&
    // an undated report is about no day after its file's
    (!!row.tanggal_ragu || row.tanggal <= old.tanggal)
  const search = {
    index: BY_FAILURE,
    keys: (row.tanggal_ragu ? [ANY_DAY] : [row.tanggal, '']).map((day) => `${codeOfReport(row)} ${day}`),
    topic: `${row.kata_pengirim} ${row.jumlah} ${row.tanggal} ${row.lewat}`,
    isOut: (rows: readonly Stored[]): boolean =>
      !rows.some(isSame) || !isSamePayer(pool, row, rows) || isReportClaimed(pool, rows),
    fits: (): boolean => true,
  }
  const same = listShelfViews(pool, placed).flatMap(({ shelf }) => shelf.find(search)?.rows ?? [])
  const [first] = same
  if (!first) return null
  // only returns add up
  if (codeOfReport(row) === 'dikembalikan') claimReport(pool, same)
  return { placed, fate: 'known', pembayaran_id: first.pembayaran_id, ulangan: first.ulangan, rival: [] }
}
