import type { Index } from './shelf.ts'
import type { Stored, Placed, Outcome } from '../report-types.ts'
import {
  type ReportPool,
  type ShelfView,
  holderKeyOf,
  listShelfViews,
  apparentHolderOf,
  isHolderVisible,
  openShelfView,
  claimReport,
  addToPool,
} from './report-pool.ts'
import { newsKeyOf, listErasedReports, saysSameNews } from './compare-news.ts'
import { listPossibleReportIds } from './report-id.ts'
import { findCorrectedReport } from './find-corrected.ts'

const BY_NUMBER: Index = { keysOf: (stored) => [`${stored.ulangan} ${newsKeyOf(stored)}`] }

export function matchNewRow(pool: ReportPool, placed: Placed): Outcome | null {
  const { row, doubt } = placed.report
  const views = listShelfViews(pool, placed)
  const unstored = { placed, pembayaran_id: placed.plainId, ulangan: 0, rival: [] }
  const isUndone = ({ undone }: ShelfView): boolean =>
    undone.size > 0 &&
    [newsKeyOf(row), ...listPossibleReportIds(placed)]
      .flatMap((key) => undone.get(key) ?? [])
      .some((one) => saysSameNews(one, placed))
  if (views.some(isUndone)) return { ...unstored, fate: 'reversed' }
  if (doubt) return { ...unstored, fate: 'doubted' }
  const ulangan = findUlangan(pool, placed)
  if (ulangan === null) return null
  const shelves = views.map(({ shelf }) => shelf)
  const rival = findCorrectedReport(pool, placed, shelves) ?? []
  claimReport(pool, rival)
  if (row.isImplied && !(rival.length > 0 && pool.sending.isCorrection))
    return { ...unstored, fate: 'doubted', rival }
  const match = addToPool(pool, placed, { fate: 'new', ulangan, rival })
  const givesDay = (old: Stored): boolean =>
    old.tanggal_ragu === 'kosong' && row.keadaan === 'dibayar' && old.jumlah === row.jumlah
  return !row.tanggal_ragu && rival.some(givesDay) ? { ...match, isOverriding: true } : match
}

/** The column is a smallint: after 32,767 come its negative numbers. */
const ULANGAN_COUNT = 2 ** 16

/** The first number that no equal report of the holder has. Null when all are used. */
function findUlangan(pool: ReportPool, placed: Placed): number | null {
  const { holder_id, report } = placed
  const { row, one: named } = report
  const held = pool.held.get(holderKeyOf(holder_id, row))
  if (!held) return 0
  const seeming = isHolderVisible(placed, holder_id) ? '' : apparentHolderOf(placed)
  const [all, seen] = [openShelfView(pool, held, '').shelf, openShelfView(pool, held, seeming).shelf]
  // what was hidden from the match is the same payment if it names the same person
  const isApart = (one: Stored): boolean =>
    seen.get(one.pembayaran_id) !== undefined || (one.disebut_id ?? named.individu_id) !== named.individu_id
  const erased = listErasedReports(all, placed).map((one) => one.row)
  const news = newsKeyOf(row)
  const kind = [news, seeming, seeming && named.individu_id, ...erased.map((one) => one.pembayaran_id)].join()
  for (let n = held.numbered.get(kind) ?? 0; n < ULANGAN_COUNT; n += 1) {
    const ulangan = n < ULANGAN_COUNT / 2 ? n : n - ULANGAN_COUNT
    const alike = [...all.list(BY_NUMBER, `${ulangan} ${news}`), ...erased]
    if (!alike.some((one) => one.ulangan === ulangan && isApart(one))) return ulangan
    held.numbered.set(kind, n + 1)
  }
  return null
}
