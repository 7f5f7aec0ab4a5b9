import type { Act } from '../../../platform/audit/act.ts'
import type { Mark } from '../../../benefits/verifikasi/marks.ts'
import { pickMarked, type QueuePart, READ, readMarked } from './queue-marks.ts'
import { countBefore, PAGE, type QueueRow, readQueue, type Turn } from '../frame/queue-store.ts'

/**
 * Other orders of a queue than by due date, in which the index has it. They apply to the most urgent cases (READ): more
 * than anybody can work on before the first ones are late.
 */
const ORDERS = {
  lama: (row: QueueRow) => row.created_at.toISOString(),
  desa: (row: QueueRow) => `${row.kode_desa} ${row.tenggat.toISOString()}`,
} as const satisfies Record<string, (row: QueueRow) => string>
export type Order = keyof typeof ORDERS
export const ORDER_NAMES = Object.keys(ORDERS) as [Order, ...Order[]]

/** The part of a queue that an officer works through. */
export interface QueueView {
  wilayah?: string | undefined
  siapa?: Mark | undefined
  urut?: Order | undefined
}

/** These cases in this order, by due date when there is none. */
function sortCases(rows: readonly QueueRow[], urut: Order | undefined): QueueRow[] {
  const first = urut ? ORDERS[urut] : ({ tenggat }: QueueRow) => tenggat.toISOString()
  const keyOf = (row: QueueRow) => `${first(row)} ${row.perkara_id}`
  return rows.toSorted((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1))
}

/** The most urgent cases with this mark, in this order. */
async function readPart(
  act: Act,
  turns: readonly Turn[],
  { wilayah = '', siapa }: QueueView,
): Promise<QueueRow[]> {
  if (!siapa) return readQueue(act, turns, { wilayah }, READ)
  return pickMarked(await readMarked(act, turns, { wilayah }), siapa, READ).rows
}

/** A page of a queue in another order; `after`: the last case of the page before. */
export async function readSorted(
  act: Act,
  turns: readonly Turn[],
  view: QueueView,
  after?: string,
): Promise<QueuePart> {
  const sorted = sortCases(await readPart(act, turns, view), view.urut)
  const from = after ? sorted.findIndex(({ perkara_id }) => perkara_id === after) + 1 : 0
  const rows = sorted.slice(from, from + PAGE)
  return { rows, last: sorted.length > from + PAGE ? rows.at(-1) : undefined }
}

/** Where a case stands in a queue. */
export interface Neighbours {
  next: QueueRow | undefined
  previous: QueueRow | undefined
  /** How many come before it; null when the queue shows only a part of the cases. */
  before: number | null
}

/** The cases around this one, also when it has just left the queue. After the last one comes the first. */
export async function findNeighbours(
  act: Act,
  turns: readonly Turn[],
  current: QueueRow,
  view: QueueView,
): Promise<Neighbours> {
  const { wilayah = '', siapa, urut } = view
  const isOther = ({ perkara_id }: QueueRow) => perkara_id !== current.perkara_id
  if (siapa || urut) {
    const rows = await readPart(act, turns, view)
    const sorted = sortCases([...rows.filter(isOther), current], urut)
    const at = sorted.indexOf(current)
    return { next: sorted[at + 1] ?? sorted.find(isOther), previous: sorted[at - 1], before: null }
  }
  const [behind] = await readQueue(act, turns, { wilayah, after: current }, 1)
  const [previous] = await readQueue(act, turns, { wilayah, before: current }, 1)
  const next = behind ?? (await readQueue(act, turns, { wilayah }, 2)).find(isOther)
  return { next, previous, before: wilayah ? null : await countBefore(act, turns, current) }
}
