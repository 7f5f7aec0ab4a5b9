import type { Act } from '../../../../platform/audit/act.ts'
import type { Sending } from '../sending.ts'
import { Shelf } from './shelf.ts'
import type { Said, Stored, Placed, Outcome } from '../report-types.ts'
import { reportIdOf, unkeyedReportIdOf, nextReportIdOf } from './report-id.ts'
import { newsKeyOf, isCompatible, undatedKeyOf } from './compare-news.ts'

/** The stored rows of a batch's holders. New ones join them as they are matched. */
export interface ReportPool extends Pick<Act, 'keystore'> {
  sending: Sending
  held: Map<string, HolderRows>
  /** Whom `held` has anything about. In a period's first file, hardly any row meets one of them. */
  holders: Set<string | null>
  ids: Set<string>
  mayCorrect: boolean
}

/** What is stored about one holder, programme and period. */
interface HolderRows {
  counted: Stored[]
  /** This file's rows that were reversed or replaced. */
  undone: Stored[]
  /** By whom the sender seems to speak of; '' for all rows. */
  views: Map<string, ShelfView>
  /** By kind of row, the `ulangan` below which none is free. */
  numbered: Map<string, number>
}

export interface ShelfView {
  shelf: Shelf
  /** By their news, with and without the day, and by their ids. */
  undone: Map<string, Stored>
  isSeen(stored: Stored): boolean
}

export function holderKeyOf(holder_id: string, { program, periode }: Said): string {
  return `${holder_id} ${program} ${periode}`
}

export function openHolderRows({ held, holders }: ReportPool, stored: Stored): HolderRows {
  const key = holderKeyOf(stored.pemilik_id, stored)
  const own: HolderRows = held.get(key) ?? { counted: [], undone: [], views: new Map(), numbered: new Map() }
  held.set(key, own)
  holders.add(stored.pemilik_id)
  return own
}

/**
 * What is stored about a report's holder. Where the sender seems to speak of somebody else, a sealed person's rows count only if they
 * came the same way, so that no count or question tells of her.
 */
export function listShelfViews(pool: ReportPool, placed: Placed): ShelfView[] {
  const { row, one, whose } = placed.report
  const ids = [placed.holder_id, one.individu_id, whose.keluarga_id, apparentHolderOf(placed)]
  if (!ids.some((id) => pool.holders.has(id))) return []
  return [...new Set(ids)].flatMap((id) => {
    const held = id && pool.held.get(holderKeyOf(id, row))
    return held ? openShelfView(pool, held, isHolderVisible(placed, id) ? '' : apparentHolderOf(placed)) : []
  })
}

export function apparentHolderOf({ report: { apparent }, holder_id }: Placed): string {
  return apparent?.individu_id ?? apparent?.keluarga_id ?? holder_id
}

export function isHolderVisible(placed: Placed, id: string): boolean {
  const { one } = placed.report
  return (
    [placed.holder_id, id].includes(apparentHolderOf(placed)) || (id === one.individu_id && !one.isSealed)
  )
}

export function openShelfView(
  pool: ReportPool,
  { views, counted, undone }: HolderRows,
  seeming: string,
): ShelfView {
  const known = views.get(seeming)
  if (known) return known
  const isSeen = (stored: Stored): boolean =>
    seeming === '' ||
    [reportIdOf(pool, seeming, stored), unkeyedReportIdOf(seeming, stored)].some((id) =>
      [id, nextReportIdOf(id, stored)].includes(stored.pembayaran_id),
    )
  const keyed = undone
    .filter(isSeen)
    .flatMap((one) =>
      [newsKeyOf(one), undatedKeyOf(one), one.pembayaran_id].map((key) => [key, one] as const),
    )
  const view = { shelf: new Shelf(counted.filter(isSeen)), undone: new Map(keyed), isSeen }
  views.set(seeming, view)
  return view
}

export function isReportLocked({ sending: { mitra_id } }: ReportPool, old: Stored): boolean {
  return old.isDecided || (mitra_id !== null && old.mitra_id !== mitra_id)
}

/** Money that went through another payer is other money. */
export function isSamePayer({ sending }: ReportPool, row: Said, rows: readonly Stored[]): boolean {
  return (
    isCompatible(rows, 'lewat', row.lewat) &&
    (row.keadaan !== 'dibayar' || isCompatible(rows, 'mitra_id', sending.mitra_id))
  )
}

export function isReportClaimed(
  { sending: { taken, kiriman_id } }: ReportPool,
  rows: readonly Stored[],
): boolean {
  return rows.some((stored) => stored.kiriman_id === kiriman_id || taken.has(stored.pembayaran_id))
}

export function claimReport({ sending }: ReportPool, [first]: readonly Stored[]): void {
  if (first) sending.taken.add(first.pembayaran_id)
}

export function addToPool(
  pool: ReportPool,
  placed: Placed,
  match: Pick<Outcome, 'fate' | 'ulangan' | 'rival'>,
): Outcome {
  const { sending, ids } = pool
  const { report, holder_id, plainId } = placed
  const { row, one, ditandai } = report
  const { kiriman_id, berkas_id, mitra_id } = sending
  let pembayaran_id = plainId
  while (ids.has(pembayaran_id))
    pembayaran_id = nextReportIdOf(pembayaran_id, { kiriman_id, baris: row.baris })
  ids.add(pembayaran_id)
  const stored: Stored = {
    ...row,
    pembayaran_id,
    pemilik_id: holder_id,
    disebut_id: one.individu_id,
    berkas_id,
    kiriman_id,
    mitra_id,
    ditandai,
    ulangan: match.ulangan,
    berlaku: true,
    isDecided: false,
  }
  const { counted, views } = openHolderRows(pool, stored)
  counted.push(stored)
  for (const view of views.values()) if (view.isSeen(stored)) view.shelf.add(stored)
  return { ...match, placed, pembayaran_id }
}
