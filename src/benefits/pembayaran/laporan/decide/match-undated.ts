// A row without a date takes its file's, and a later export of the same payments has another. So such rows are compared without it.
import { KEADAAN_CODES, type KodeKeadaan } from '../../keadaan.ts'
import type { Outcome, Placed, Stored } from '../report-types.ts'
import {
  indexByMember,
  isSameMember,
  listMemberKeys,
  REPEATABLE_STATUSES,
  undatedKeyOf,
} from './compare-news.ts'
import { matchRepeatedRow } from './match-repeated.ts'
import { holderKeyOf, isReportClaimed, isSamePayer, listShelfViews, type ReportPool } from './report-pool.ts'
import { findLastReportDay, type Shelf } from './shelf.ts'
import { codeOfReport, FAILED_CODES, meansFailed } from '../../meaning/meaning.ts'

const BY_UNDATED_NEWS = indexByMember(undatedKeyOf)

/** Returns what matches a row with the same news of another day, if one of the two had no date. `all`: the file's rows. */
export function createUndatedMatcher(
  pool: ReportPool,
  all: readonly Placed[],
): (placed: Placed) => Outcome | null {
  const keyOf = ({ holder_id, report }: Placed, keadaan: KodeKeadaan): string =>
    `${holderKeyOf(holder_id, report.row)} ${keadaan}`
  const inFile = new Set(all.map((placed) => keyOf(placed, codeOfReport(placed.report.row))))
  return (placed) => {
    const { row } = placed.report
    const views = listShelfViews(pool, placed)
    // ticks and corrections mean their own dates
    if (views.length === 0 || (pool.sending.isCorrection && !row.tanggal_ragu) || pool.sending.isCash)
      return null
    const shelves = views.map(({ shelf }) => shelf)
    // a file that has the later status too is a history, and repeats both
    const overtaking = listOvertaking(codeOfReport(row)).filter((one) => !inFile.has(keyOf(placed, one)))
    const since = findLastReportDay(shelves, overtaking, row.tanggal)
    const stored = findUndated(pool, placed, shelves, since)[0] ?? findWithoutAmount(pool, placed, shelves)
    const ownDay = row.tanggal
    row.tanggal = stored?.tanggal ?? ownDay
    const outcome = stored ? matchRepeatedRow(pool, placed, false) : null
    if (outcome) return ownDay === row.tanggal ? outcome : { ...outcome, ownDay }
    // a reversed file's placeholder stays reversed
    const undone = views.flatMap((view) => view.undone.get(undatedKeyOf(row)) ?? [])
    row.tanggal = (row.tanggal_ragu === 'kosong' && undone[0]?.tanggal) || ownDay
    return null
  }
}

/**
 * After one of these, the same status is news again: a payment after a failure is a second try. A failure never is: an old export
 * would take back the payment that has made it good.
 */
function listOvertaking(keadaan: KodeKeadaan): readonly KodeKeadaan[] {
  if (keadaan === 'dibayar') return FAILED_CODES
  return FAILED_CODES.includes(keadaan) ? [] : KEADAAN_CODES.filter((one) => one !== keadaan)
}

/** Earlier releases kept no amount of an undated failure in its sender's words. A row that repeats one loses its own. */
function findWithoutAmount(pool: ReportPool, placed: Placed, shelves: readonly Shelf[]): Stored | undefined {
  const { row } = placed.report
  if (row.arti === null || !meansFailed(row) || !row.tanggal_ragu || row.jumlah === null) return undefined
  const bare = { ...placed, report: { ...placed.report, row: { ...row, jumlah: null } } }
  const [stored] = findUndated(pool, bare, shelves, '')
  if (stored) row.jumlah = null
  return stored
}

/** `since`: the day on which earlier reports of this status were overtaken. */
function findUndated(pool: ReportPool, placed: Placed, shelves: readonly Shelf[], since: string): Stored[] {
  const { row, one } = placed.report
  const { sameFiles, isCorrection } = pool.sending
  const mayBeRepeated = (old: Stored): boolean => {
    // the same file as a correction has only its date to correct
    if (sameFiles.has(old.berkas_id) && row.tanggal_ragu)
      return !isCorrection || row.tanggal_ragu === 'kosong'
    if (row.keadaan === 'dibayar' ? old.tanggal <= since : old.tanggal < since) return false
    // an undated report is about no day after its file's
    return !!row.tanggal_ragu || (old.tanggal_ragu === 'berkas' && row.tanggal <= old.tanggal)
  }
  const search = {
    index: BY_UNDATED_NEWS,
    keys: listMemberKeys(undatedKeyOf(row), row.keadaan === 'dibayar' ? one.individu_id : null),
    topic: `${row.lewat} ${since} ${row.tanggal_ragu ?? row.tanggal}`,
    isOut: (rows: readonly Stored[]): boolean =>
      !rows.some(mayBeRepeated) ||
      !isSamePayer(pool, row, rows) ||
      (REPEATABLE_STATUSES.includes(row.keadaan) && isReportClaimed(pool, rows)),
    fits: (rows: readonly Stored[]): boolean => isSameMember(placed, rows),
  }
  return shelves.flatMap((shelf) => shelf.find(search)?.rows ?? [])
}
