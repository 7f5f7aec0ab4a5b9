import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { type Static, Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { Choice } from '../../../core/perkara/look.ts'
import { DECIDERS } from '../../../intake/usulan/look-usulan.ts'
import { MARKS } from '../../../benefits/verifikasi/marks.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { atOf } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import { isOffered, isTypable, type KindOfCase, kindsOf, type OfficeDeps } from '../frame/office.ts'
import { runPage } from '../frame/run-page.ts'
import { ORDER_NAMES, readSorted } from './queue-order.ts'
import { QueuePage } from './queue-page.tsx'
import { countMarks, type MarkCounts, pickMarked, type QueuePart, readMarked } from './queue-marks.ts'
import {
  findTurns,
  openStatuses,
  PAGE,
  type QueuePlace,
  readQueue,
  type Turn,
  type Waiting,
} from '../frame/queue-store.ts'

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

/** /petugas/{kind}: the cases of a kind. */
export function addQueuePages(scope: FastifyInstance, deps: OfficeDeps): void {
  const typed = scope.withTypeProvider<TypeBoxTypeProvider>()
  for (const of of kindsOf(deps.acts)) {
    const { jenis } = of.kind
    typed.get(`/petugas/${jenis}`, { schema: { querystring: QUEUE_QUERY } }, async (request, reply) => {
      const { query } = request
      const html = await runPage(deps, request, async (act) => {
        const frame = await readFrame(act, deps, atOf(request))
        const waiting = frame.waiting.filter((one) => one.jenis === jenis)
        const { rows, last, marks } = await findPage(act, of, query, waiting)
        const own = of.acts.filter((one) => isOffered(one, act))
        const bulk = own.filter((one) => one.bulk && hasWaiting(act, one, waiting))
        const choosable = new Set(
          findTurns(act, bulk)
            .filter(isDirect)
            .map(({ status }) => status),
        )
        const begin = own.filter((one) => one.begin && isTypable(one, deps))
        const villageOf = (kode: string) => deps.wilayah.path(kode).slice(-2).toReversed()
        const ids = rows.map((row) => row.perkara_id)
        const lines = (await deps.lines[jenis]?.(act, ids)) ?? { columns: [], lines: new Map() }
        const places = placesOf(act.actor.tugas, query.wilayah, deps)
        return renderPage(
          <QueuePage
            {...{ frame, jenis, query, rows, last, marks, lines, waiting, bulk, begin, places, villageOf }}
            {...{ choosable, now: act.now }}
          />,
        )
      })
      return sendAnswer(reply, htmlAnswer(html))
    })
  }
}

function hasWaiting(act: Act, declared: KindOfCase['acts'][number], waiting: readonly Waiting[]): boolean {
  const statuses = new Set(
    findTurns(act, [declared])
      .filter(isDirect)
      .map(({ status }) => status),
  )
  return waiting.some(({ status }) => statuses.has(status))
}

/** Records of an outside party's steps are made one case at a time. */
function isDirect({ steps }: Turn): boolean {
  return steps.some(({ peran }) => peran !== 'luar')
}

/** The cases of a page, and for officers who decide how many people have which mark, from one reading of the queue. */
async function findPage(
  act: Act,
  of: KindOfCase,
  query: QueueQuery,
  waiting: readonly Waiting[],
): Promise<QueuePart & { marks: MarkCounts | null }> {
  if (!DECIDERS.includes(act.actor.peran))
    return { ...(await findCases(act, of, query, waiting)), marks: null }
  const { wilayah = '', sesudah, siapa, urut } = query
  const top = await readMarked(act, turnsOf(act, of, query, waiting), { wilayah })
  const isFirst = !sesudah && !urut
  const part = isFirst ? pickMarked(top, siapa) : await findCases(act, of, query, waiting)
  return { ...part, marks: countMarks(top) }
}

/**
 * The cases of a kind that match a query. Problems: sesi.peran_salah; masukan.tidak_sah when the ministry asks for
 * all open cases without giving a regency.
 */
export async function findCases(
  act: Act,
  of: KindOfCase,
  query: QueueQuery,
  waiting?: readonly Waiting[],
): Promise<QueuePart> {
  const { wilayah = '', sesudah, siapa, urut } = query
  if (siapa && !DECIDERS.includes(act.actor.peran)) throw new Problem('sesi.peran_salah')
  const turns = turnsOf(act, of, query, waiting)
  if (urut) return readSorted(act, turns, { wilayah, siapa, urut }, sesudah && readKey(sesudah).perkara_id)
  const place: QueuePlace = { wilayah, ...(sesudah && { after: readKey(sesudah) }) }
  if (siapa) return pickMarked(await readMarked(act, turns, place), siapa)
  const rows = await readQueue(act, turns, place)
  return { rows, last: rows.length === PAGE ? rows.at(-1) : undefined }
}

/** The statuses that a query asks for. Problems: those of findCases. */
function turnsOf(
  act: Act,
  { kind, acts }: KindOfCase,
  { status, bagian, wilayah = '' }: QueueQuery,
  waiting: readonly Waiting[] | undefined,
): readonly Turn[] {
  const { peran, kabkota } = act.actor
  if (!acts.some((one) => isOffered(one, act))) throw new Problem('sesi.peran_salah')
  const isAll = bagian === 'semua'
  if (isAll && kabkota === '*' && wilayah === '') throw new Problem('masukan.tidak_sah', { isian: 'wilayah' })
  // a hospital sees its own patients only, on their own page
  const turns =
    isAll && peran !== 'petugas_faskes' ? openStatuses(kind) : withCases(findTurns(act, acts), waiting)
  return turns.filter((turn) => !status || turn.status === status)
}

/** Only the statuses in which cases wait, if they were counted: each one left out saves the planning of a subquery. */
export function withCases(turns: readonly Turn[], waiting: readonly Waiting[] | undefined): readonly Turn[] {
  if (!waiting) return turns
  return turns.filter(({ kind, status }) =>
    waiting.some((one) => one.jenis === kind.jenis && one.status === status),
  )
}

function readKey(text: string) {
  const [tenggat = '', perkara_id = ''] = text.split('_')
  const at = new Date(tenggat)
  if (Number.isNaN(at.getTime())) throw new Problem('masukan.tidak_sah', { isian: 'sesudah' })
  return { tenggat: at, perkara_id }
}

/**
 * The regions inside an officer's own, one level below. The ministry chooses a province, and then also one of its regencies.
 */
function placesOf(
  [kode = '', ...more]: readonly string[],
  chosen: string | undefined,
  { wilayah }: OfficeDeps,
): Choice[] {
  if (more.length > 0) return []
  const below = (one: string | null) =>
    wilayah.children(one).map(({ kode: value, nama: text }) => ({ value, text }))
  if (kode !== '') return below(kode)
  return below(null).flatMap((one) => (chosen?.startsWith(one.value) ? [one, ...below(one.value)] : [one]))
}
