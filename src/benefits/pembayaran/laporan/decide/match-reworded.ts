import { dateOf } from '../../../../core/periode/wib.ts'
import { codeOfReport, meansFailed } from '../../meaning/meaning.ts'
import type { Outcome, Placed, Said, Stored } from '../report-types.ts'
import { claimReport, isReportClaimed, isSamePayer, listShelfViews, type ReportPool } from './report-pool.ts'
import type { Index } from './shelf.ts'

const ANY_DAY = '*'
/** The key of the failures that a row of another day may repeat. */
const OTHER_DAY = ''
const BY_FAILURE: Index = {
  keysOf(old) {
    const isOfOtherDays = old.tanggal_ragu === 'berkas' || Boolean(old.decidedAt)
    return meansFailed(old) ? [old.tanggal, ANY_DAY, ...(isOfOtherDays ? [OTHER_DAY] : [])] : []
  },
}

/** A stored failure in other words is no second one, which would have the money sent once more. */
export function matchRewordedFailure(pool: ReportPool, placed: Placed): Outcome | null {
  const { row } = placed.report
  if (!meansFailed(row) || pool.sending.isCorrection) return null
  const search = {
    index: BY_FAILURE,
    keys: row.tanggal_ragu ? [ANY_DAY] : [row.tanggal, OTHER_DAY],
    topic: `${row.keadaan} ${row.kata_pengirim} ${row.jumlah} ${row.tanggal} ${row.tanggal_ragu} ${row.lewat}`,
    isOut: (rows: readonly Stored[]): boolean =>
      !rows.some((old) => isSameFailure(old, row)) ||
      !isSamePayer(pool, row, rows) ||
      (rows.some((old) => areReturns(old, row)) && isReportClaimed(pool, rows)),
    fits: (): boolean => true,
  }
  const same = listShelfViews(pool, placed).flatMap(({ shelf }) => shelf.find(search)?.rows ?? [])
  const [first] = same
  if (!first) return null
  if (areReturns(first, row)) claimReport(pool, same)
  const { pembayaran_id, ulangan } = first
  const known: Outcome = { placed, fate: 'known', pembayaran_id, ulangan, rival: [] }
  const ownDay = row.tanggal
  if (!row.tanggal_ragu || ownDay === first.tanggal) return known
  row.tanggal = first.tanggal
  return { ...known, ownDay }
}

function isSameFailure(old: Stored, row: Said): boolean {
  if (old.jumlah !== null && row.jumlah !== null && old.jumlah !== row.jumlah) return false
  // until two officers had decided, no other transfer could fail
  const isBeforeDecision = !!old.decidedAt && old.tanggal < row.tanggal && row.tanggal < dateOf(old.decidedAt)
  if (isBeforeDecision && !row.tanggal_ragu && !areReturns(old, row)) return true
  if (old.keadaan === row.keadaan && old.kata_pengirim === row.kata_pengirim) return false
  // an undated report is about no day after its file's
  const isOfItsDay = old.tanggal_ragu === 'berkas' ? row.tanggal <= old.tanggal : row.tanggal === old.tanggal
  return !!row.tanggal_ragu || isOfItsDay
}

/** Only returns add up. */
function areReturns(...reports: Said[]): boolean {
  return reports.every((one) => codeOfReport(one) === 'dikembalikan')
}
