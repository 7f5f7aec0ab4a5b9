import { groupSame } from '../stored-reports.ts'
import type { Group, Shelf } from './shelf.ts'
import type { Stored, Placed, Outcome } from '../report-types.ts'
import { dateOf } from '../../../../core/periode/wib.ts'
import {
  REPEATABLE_STATUSES,
  isToOtherAccount,
  hasSameColumns,
  newsKeyOf,
  columnsKeyOf,
  indexByMember,
  listMemberKeys,
  listErasedReports,
  saysSameNews,
  isSameMember,
} from './compare-news.ts'
import {
  type ReportPool,
  holderKeyOf,
  listShelfViews,
  isReportLocked,
  isSamePayer,
  isReportClaimed,
  claimReport,
  addToPool,
} from './report-pool.ts'
import { findCorrectedReport } from './find-corrected.ts'

export function matchRepeatedRow(pool: ReportPool, placed: Placed, isExact: boolean): Outcome | null {
  const { row, doubt, ditandai } = placed.report
  const shelves = listShelfViews(pool, placed).map(({ shelf }) => shelf)
  if (shelves.length === 0) return null
  const isAgainst = row.keadaan !== 'dibayar' || placed.report.isReplacing
  if (pool.sending.isCash && isAgainst && findCorrectedReport(pool, placed, shelves)) return null
  const hasColumns = (stored: Stored): boolean => hasSameColumns(stored, row)
  const same = shelves.flatMap((shelf) => findSame(pool, placed, shelf, isExact) ?? [])[0]?.rows
  const [first] = same ?? []
  if (!same || !first) return null
  if (first.deniedAt) return matchDenied(pool, placed, first, same)
  claimReport(pool, same)
  const { pembayaran_id, ulangan } = first
  if (isToOtherAccount(placed.report) && !same.some(isToOtherAccount)) {
    const mayReplace = pool.mayCorrect && !same.some((old) => isReportLocked(pool, old))
    if (mayReplace)
      return { ...addToPool(pool, placed, { fate: 'new', ulangan, rival: [...same] }), isOverriding: true }
    if (first.pemilik_id === placed.holder_id)
      return addToPool(pool, placed, { fate: 'mark', ulangan, rival: [] })
  }
  // further columns would be a row that counts as paid
  if (same.some(isToOtherAccount)) return { placed, fate: 'known', pembayaran_id, ulangan, rival: [] }
  // a remark and another mark don't stand in for each other
  const isMarked = (stored: Stored): boolean =>
    row.keterangan ? !!stored.kata_pengirim_enc : (stored.ditandai ?? 'keterangan') !== 'keterangan'
  const hasMark = ditandai === null || same.some(isMarked)
  // under another holder the further columns would be a second payment
  if (doubt || first.pemilik_id !== placed.holder_id || (same.some(hasColumns) && hasMark))
    return { placed, fate: 'known', pembayaran_id, ulangan, rival: [] }
  return addToPool(pool, placed, { fate: same.some(hasColumns) ? 'mark' : 'detail', ulangan, rival: [] })
}

/**
 * A payer's files repeat old rows, and that must not undo a denial. So the row is a repayment (null) only in another file, and
 * with a date that is not before the denial. Further columns are not stored: they would count as paid.
 */
function matchDenied(
  pool: ReportPool,
  placed: Placed,
  first: Stored,
  same: readonly Stored[],
): Outcome | null {
  const { row, one, doubt } = placed.report
  const { pembayaran_id, ulangan, deniedAt } = first
  const isCounted = [first.pemilik_id, placed.holder_id]
    .flatMap((id) => pool.held.get(holderKeyOf(id, row))?.counted ?? [])
    .some((stored) => !stored.isDenied && saysSameNews(stored, placed))
  const isOpenAgain = !isCounted && !doubt
  const isResent = same.some(({ berkas_id }) => pool.sending.sameFiles.has(berkas_id))
  if (isOpenAgain && !isResent && deniedAt && row.tanggal >= dateOf(deniedAt)) return null
  claimReport(pool, same)
  return {
    placed,
    fate: isOpenAgain && !one.isSealed ? 'reversed' : 'known',
    pembayaran_id,
    ulangan,
    rival: [],
  }
}

const BY_NEWS = indexByMember(newsKeyOf)
const BY_COLUMNS = indexByMember(columnsKeyOf)
/** The first stored report that a row repeats. */
function findSame(pool: ReportPool, placed: Placed, shelf: Shelf, isExact: boolean): Group | undefined {
  const { row, one } = placed.report
  const isOut = (rows: readonly Stored[]): boolean =>
    !isSamePayer(pool, row, rows) ||
    ((pool.sending.isCash || REPEATABLE_STATUSES.includes(row.keadaan)) && isReportClaimed(pool, rows))
  const isRepeated = (stored: Stored): boolean =>
    hasSameColumns(stored, row) &&
    isToOtherAccount(stored) === isToOtherAccount(placed.report) &&
    (stored.disebut_id ?? one.individu_id) === one.individu_id
  const fits = (rows: readonly Stored[]): boolean =>
    isSameMember(placed, rows) && (!isExact || rows.some(isRepeated))
  const keys = isExact
    ? listMemberKeys(columnsKeyOf(row), one.individu_id)
    : listMemberKeys(newsKeyOf(row), row.keadaan === 'dibayar' ? one.individu_id : null)
  const found = shelf.find({
    index: isExact ? BY_COLUMNS : BY_NEWS,
    keys,
    topic: row.lewat ?? '',
    isOut,
    fits,
  })
  const erased = listErasedReports(shelf, placed).flatMap(({ group: { rows, at } }) =>
    groupSame(rows.filter((stored) => saysSameNews(stored, placed))).map((own) => ({ rows: own, at })),
  )
  return [...(found ? [found] : []), ...erased.filter(({ rows }) => !isOut(rows) && fits(rows))].toSorted(
    (a, b) => a.at - b.at,
  )[0]
}
