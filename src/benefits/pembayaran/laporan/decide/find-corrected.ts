import { findLastReportDay, type Index, type Search, type Shelf } from './shelf.ts'
import type { Said, Stored, Report, Placed } from '../report-types.ts'
import {
  REPEATABLE_STATUSES,
  isToOtherAccount,
  indexByMember,
  listMemberKeys,
  saysSameNews,
} from './compare-news.ts'
import { type ReportPool, isReportLocked, isSamePayer, isReportClaimed } from './report-pool.ts'
import { FAILED_CODES } from '../../meaning/meaning.ts'

/** One sender must not correct another account away, and what comes back from there says nothing of the payee's own money. */
function mayCorrectAccount(old: Stored, report: Report): boolean {
  if (isToOtherAccount(old)) return isToOtherAccount(report) && old.keadaan === report.row.keadaan
  return !isToOtherAccount(report) || report.row.keadaan === 'dibayar'
}

/** What a correction has in common with the report that it corrects. */
interface Likeness extends Index {
  columns: readonly ('keadaan' | 'tanggal' | 'jumlah')[]
  keyOf(said: Said): string
}

function defineLikeness(...columns: Likeness['columns']): Likeness {
  const keyOfRow = (said: Said): string => columns.map((column) => said[column]).join()
  return { ...indexByMember(keyOfRow), isReversed: true, columns, keyOf: keyOfRow }
}

/** The most alike first. */
const LIKENESSES: readonly Likeness[] = [
  defineLikeness('keadaan', 'tanggal', 'jumlah'),
  defineLikeness('keadaan', 'tanggal'),
  defineLikeness('keadaan', 'jumlah'),
  defineLikeness('keadaan'),
  defineLikeness('tanggal', 'jumlah'),
  defineLikeness('tanggal'),
]

/** The last of the most alike reports that a row may correct. A decided failure or denied payment stays: an arrear may rest on it. */
export function findCorrectedReport(
  pool: ReportPool,
  placed: Placed,
  shelves: readonly Shelf[],
): Stored[] | undefined {
  const { isCash } = pool.sending
  const { row, one } = placed.report
  if (!pool.mayCorrect || shelves.length === 0) return undefined
  const isAgainstPaid = isCash || row.isImplied
  const sought: Said = isAgainstPaid ? { ...row, keadaan: 'dibayar' } : row
  // after a failure a payment is a second try, and so is a return after a payment
  const since = findLastReportDay(
    shelves,
    sought.keadaan === 'dibayar' ? FAILED_CODES : ['dibayar'],
    row.tanggal,
  )
  const isSecondTry = ({ keadaan, tanggal }: Stored): boolean =>
    keadaan === 'dibayar' ? tanggal <= since : tanggal < since
  const member = isCash ? null : one.individu_id
  for (const index of LIKENESSES) {
    const isOfDay = index.columns.includes('tanggal') && !isAgainstPaid
    if (!isOfDay && !(index.columns.includes('keadaan') && REPEATABLE_STATUSES.includes(sought.keadaan)))
      continue
    const search: Search = {
      index,
      keys: listMemberKeys(index.keyOf(sought), member),
      topic: `${isOfDay ? '' : `${since} `}${row.lewat} ${row.keadaan === 'dibayar'}`,
      isOut: (rows) =>
        isReportClaimed(pool, rows) ||
        rows.some((old) => isReportLocked(pool, old) || (!isOfDay && isSecondTry(old))) ||
        !(isCash || isSamePayer(pool, row, rows)),
      fits: (rows) =>
        rows.every(
          (old) =>
            mayCorrectAccount(old, placed.report) &&
            (isAgainstPaid || !saysSameNews(old, placed)) &&
            (member === null || (old.disebut_id ?? member) === member),
        ),
    }
    const rival = shelves.flatMap((shelf) => shelf.find(search) ?? []).at(-1)
    if (rival) return [...rival.rows]
  }
  return undefined
}
