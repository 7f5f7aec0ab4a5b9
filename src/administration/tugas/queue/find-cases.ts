import { type Static, Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { DECIDERS } from '../../../intake/usulan/public.ts'
import { MARKS } from '../../../benefits/verifikasi/public.ts'
import { isOffered } from '../../../core/perkara/act-roles.ts'
import type { KindOfCase } from '../../../core/perkara/office/declared.ts'
import { AT_MOST_URGENT, type BundlePage, pickBundles, readBundles } from './queue-bundles.ts'
import { ORDER_NAMES, readSorted, readSortedBundles } from './queue-order.ts'
import { countMarks, type MarkCounts, pickMarked, type QueuePart, READ, readMarked } from './queue-marks.ts'
import {
  findTurns,
  openStatuses,
  PAGE,
  type QueuePlace,
  readQueue,
  type Turn,
  type Waiting,
  withCases,
} from '../../../core/perkara/queue/queue-store.ts'

/** The filters of a queue: the same query for its page and the API. */
export const QUEUE_QUERY = Type.Object({
  status: Type.Optional(Type.String({ maxLength: 40 })),
  bagian: Type.Optional(Type.String({ maxLength: 10 })),
  wilayah: Type.Optional(Type.String({ pattern: '^([0-9]{2}|[0-9]{4}|[0-9]{6}|[0-9]{10})?$' })),
  siapa: Type.Optional(Type.Enum([...MARKS])),
  urut: Type.Optional(Type.Enum([...ORDER_NAMES])),
  sesudah: Type.Optional(Type.String({ pattern: '^[0-9T:.Z-]{24}_[0-9a-f-]{36}$' })),
})
export type QueueQuery = Static<typeof QUEUE_QUERY>

/**
 * The cases of a kind that match a query, one for each person, as the API lists them. Problems: sesi.peran_salah;
 * masukan.tidak_sah when the ministry asks for all open cases without giving a regency.
 */
export async function findCases(act: Act, of: KindOfCase, query: QueueQuery): Promise<QueuePart> {
  const { wilayah = '', sesudah, siapa, urut } = query
  const turns = turnsOf(act, of, query).map((turn) => ({ ...turn, isWhole: true }))
  if (urut) return readSorted(act, turns, { wilayah, siapa, urut }, sesudah && readKey(sesudah).perkara_id)
  if (siapa) return pickMarked(await readMarked(act, turns, placeOf(query)), siapa)
  const rows = await readQueue(act, turns, placeOf(query))
  return { rows, last: rows.length === PAGE ? rows.at(-1) : undefined }
}

/**
 * The same for a page: one row a family, of any of these kinds, and for officers who decide how many people have which mark.
 * Problems: those of findCases.
 */
export async function findPage(
  act: Act,
  kinds: readonly KindOfCase[],
  query: QueueQuery,
  waiting?: readonly Waiting[],
): Promise<BundlePage & { marks: MarkCounts | null }> {
  const { wilayah = '', sesudah, siapa, urut } = query
  const turns = kinds.flatMap((of) => turnsOf(act, of, query, waiting))
  const top = DECIDERS.includes(act.actor.peran) ? await readMarked(act, turns, { wilayah }) : null
  const marks = top && countMarks(top)
  if (urut) {
    const after = sesudah && readKey(sesudah).perkara_id
    return { ...(await readSortedBundles(act, turns, { wilayah, siapa, urut }, after)), marks }
  }
  const read = sesudah ? siapa && (await readMarked(act, turns, placeOf(query))) : top
  if (!read) return { ...(await readBundles(act, turns, placeOf(query), PAGE)), marks }
  const { rows, last } = pickMarked(read, siapa, READ)
  // a family stands where its first member with the mark does
  const page = await pickBundles(
    act,
    turns,
    { rows, hasMore: false },
    PAGE,
    siapa ? () => true : AT_MOST_URGENT,
  )
  return { bundles: page.bundles, last: page.last ?? last, marks }
}

function placeOf({ wilayah = '', sesudah }: QueueQuery): QueuePlace {
  return { wilayah, ...(sesudah && { after: readKey(sesudah) }) }
}

/** The statuses that a query asks for. Problems: those of findCases. */
function turnsOf(
  act: Act,
  { kind, acts }: KindOfCase,
  { status, bagian, wilayah = '', siapa }: QueueQuery,
  waiting?: readonly Waiting[],
): readonly Turn[] {
  const { peran, kabkota } = act.actor
  if (siapa && !DECIDERS.includes(peran)) throw new Problem('sesi.peran_salah')
  if (!acts.some((one) => isOffered(one, act))) throw new Problem('sesi.peran_salah')
  const isAll = bagian === 'semua'
  if (isAll && kabkota === '*' && wilayah === '') throw new Problem('masukan.tidak_sah', { isian: 'wilayah' })
  // a hospital sees its own patients only, on their own page
  const turns =
    isAll && peran !== 'petugas_faskes' ? openStatuses(kind) : withCases(findTurns(act, acts), waiting)
  return turns.filter((turn) => !status || turn.status === status)
}

function readKey(text: string) {
  const [tenggat = '', perkara_id = ''] = text.split('_')
  const at = new Date(tenggat)
  if (Number.isNaN(at.getTime())) throw new Problem('masukan.tidak_sah', { isian: 'sesudah' })
  return { tenggat: at, perkara_id }
}
