import type { Act } from '../../../platform/audit/act.ts'
import { findBundles, type Member } from '../../../core/perkara/bundle.ts'
import {
  byDueDate,
  findWaitingAmong,
  type QueuePlace,
  type QueueRow,
  readQueue,
  type Turn,
} from '../../../core/perkara/queue/queue-store.ts'
import { READ } from './queue-marks.ts'

/** One row of a queue: the cases of a family that wait there at the same step. */
export interface Bundle {
  /** The case whose page opens: that of the head of the family, or of who comes next. */
  lead: QueueRow
  /** The most urgent case. It gives the bundle its place in the queue. */
  first: QueueRow
  members: readonly QueueRow[]
}

/** A page of a queue. */
export interface BundlePage {
  bundles: Bundle[]
  /** The case after which the next page begins; undefined at the end. */
  last: QueueRow | undefined
}

/** Whether a bundle is shown at the place of this one of its cases. */
export type IsShownAt = (bundle: Bundle, row: QueueRow) => boolean

export const AT_MOST_URGENT: IsShownAt = ({ first }, row) => first.perkara_id === row.perkara_id

/** Cases that are read at first for each row of a page: a family's other cases may stand between the rows. */
const CASES_A_ROW = 2

/** The bundles from some place of a queue on, or those before it, the nearest first. */
export async function readBundles(
  act: Act,
  turns: readonly Turn[],
  place: QueuePlace,
  most: number,
): Promise<BundlePage> {
  const read = async (limit: number) => {
    const rows = await readQueue(act, turns, place, limit)
    const nearest = place.before ? rows.toReversed() : rows
    return pickBundles(act, turns, { rows: nearest, hasMore: rows.length === limit }, most, AT_MOST_URGENT)
  }
  const page = await read(most * CASES_A_ROW + 1)
  return page.bundles.length < most && page.last ? read(READ) : page
}

/** The first bundles of these cases, each once. `hasMore`: the queue goes on after them. */
export async function pickBundles(
  act: Act,
  turns: readonly Turn[],
  { rows, hasMore }: { rows: readonly QueueRow[]; hasMore: boolean },
  most: number,
  isShownAt: IsShownAt,
): Promise<BundlePage> {
  const known = new Map<string, Bundle>()
  const shown = new Map<Bundle, QueueRow>()
  for (const [at, row] of rows.entries()) {
    if (!known.has(row.perkara_id)) {
      // the families so far tell how many cases the rest of the page will take
      const expected = Math.ceil(((most - shown.size) * at) / Math.max(shown.size, 1))
      const wanted = most + 1 + expected
      const next = rows.slice(at).filter(({ perkara_id }) => !known.has(perkara_id))
      for (const bundle of await groupRows(act, turns, next.slice(0, wanted), rows))
        for (const { perkara_id } of bundle.members) known.set(perkara_id, bundle)
    }
    const bundle = known.get(row.perkara_id)
    if (!bundle || shown.has(bundle) || !isShownAt(bundle, row)) continue
    if (shown.size === most) return { bundles: [...shown.keys()], last: [...shown.values()].at(-1) }
    shown.set(bundle, row)
  }
  return { bundles: [...shown.keys()], last: hasMore ? rows.at(-1) : undefined }
}

/** The bundles of these cases, with the members that wait in the same turns. `waiting`: cases that are known to. */
export async function groupRows(
  act: Act,
  turns: readonly Turn[],
  rows: readonly QueueRow[],
  waiting: readonly QueueRow[] = rows,
): Promise<Bundle[]> {
  const relatives = await findRelatives(act, turns, rows)
  const byId = new Map(waiting.map((row) => [row.perkara_id, row]))
  const others = [...relatives.values()]
    .flat()
    .flatMap(({ perkara_id }) => (byId.has(perkara_id) ? [] : perkara_id))
  for (const row of await findWaitingAmong(act, turns, others)) byId.set(row.perkara_id, row)
  return rows.map((row) => {
    const members = relatives
      .get(row.perkara_id)
      ?.flatMap(({ perkara_id }) => byId.get(perkara_id) ?? []) ?? [row]
    const [first = row] = members.toSorted(byDueDate)
    return { lead: members[0] ?? row, first, members }
  })
}

async function findRelatives(
  act: Act,
  turns: readonly Turn[],
  rows: readonly QueueRow[],
): Promise<Map<string, Member[]>> {
  const found: [string, Member[]][] = []
  for (const kind of new Set(turns.map((turn) => turn.kind))) {
    const ids = rows.flatMap(({ jenis, perkara_id }) => (jenis === kind.jenis ? perkara_id : []))
    found.push(...(await findBundles(act, kind, ids)))
  }
  return new Map(found)
}
