import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { openBook } from './book.ts'
import { COMPLAINTS, type Finding, type FindingKind, isAmong, type Line } from './line.ts'
import { reconcile } from './reconcile.ts'
import { periodOf, type Scheme } from './scheme.ts'
import { HOLDERS_KEPT, readTotals, type StoredTotals } from './totals.ts'
import { BATCH, selectVisible, walkLines } from './walk-lines.ts'

export interface Listed {
  line: Line
  finding: Finding
}

/** Whether a kind has a page for this reader. Of complaints it names only those that `selectVisible` leaves. */
export function mayList({ actor }: Pick<Act, 'actor'>, jenis: FindingKind): boolean {
  if (jenis === 'tidak_sampai' && ['verifikator', 'auditor'].includes(actor.peran)) return true
  return actor.peran === 'kepala_opd' || !isAmong(COMPLAINTS, jenis)
}

/** The stored totals of the period that has this month. */
export async function findTotals(act: Act, scheme: Scheme, month: string): Promise<StoredTotals | undefined> {
  const { kode_kabkota, program } = scheme
  const [periode] = periodOf(scheme, month)
  const which = sql`kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode}`
  return (await readTotals(act, which))[0]
}

/** How many of a kind waited at the last count, their rupiah, and the holders of the first ones. */
export function countOpen(
  totals: StoredTotals | undefined,
  jenis: FindingKind,
): { count: number; rupiah: number; holders: string[] } {
  const open = totals?.open.filter((one) => one.jenis === jenis) ?? []
  return {
    count: sumBy(open, ({ count }) => count),
    rupiah: sumBy(open, ({ rupiah }) => rupiah),
    holders: open.flatMap(({ holders }) => holders),
  }
}

/** The findings of one kind that the stored holders have now, and that wait. */
export async function listOpen(
  act: Act,
  scheme: Scheme,
  totals: StoredTotals,
  jenis: FindingKind,
): Promise<Listed[]> {
  if (isAmong(COMPLAINTS, jenis)) return listComplaints(act, scheme, totals, jenis)
  const holders = new Set(countOpen(totals, jenis).holders)
  if (holders.size === 0) return []
  const lines = await reconcile(act, await openBook(act, scheme, [totals.periode]), [...holders])
  return listVisible(act, scheme, lines).filter(
    ({ line, finding }) => holders.has(line.holder_id) && finding.jenis === jenis && !finding.putusan,
  )
}

/** The stored totals have no holders of these, so the complaints say whose lines to read. */
async function listComplaints(
  act: Act,
  scheme: Scheme,
  { periode }: StoredTotals,
  jenis: FindingKind,
): Promise<Listed[]> {
  const book = await openBook(act, scheme, [periode])
  const months = periodOf(scheme, periode)
  const ids = [...book.complaints].flatMap(([id, own]) =>
    own.some((one) => one.jenis === jenis && months.includes(one.periode)) ? id : [],
  )
  return listVisible(act, scheme, await reconcile(act, book, ids))
    .filter(({ finding }) => finding.jenis === jenis && !finding.putusan)
    .slice(0, HOLDERS_KEPT)
}

/** The findings that two officers have answered. Null: the period has too many lines to go through for a page. */
export async function listAnswered(act: Act, scheme: Scheme, totals: StoredTotals): Promise<Listed[] | null> {
  if (totals.places + (totals.states.tanpa_hak ?? 0) > BATCH) return null
  const listed: Listed[] = []
  for await (const lines of walkLines((step) => step(act), await openBook(act, scheme, [totals.periode])))
    listed.push(...listVisible(act, scheme, lines).filter(({ finding }) => finding.putusan))
  return listed
}

function listVisible(act: Act, scheme: Scheme, lines: readonly Line[]): Listed[] {
  return selectVisible(act.actor, scheme, lines).flatMap((line) =>
    line.findings.filter(({ jenis }) => mayList(act, jenis)).map((finding) => ({ line, finding })),
  )
}
