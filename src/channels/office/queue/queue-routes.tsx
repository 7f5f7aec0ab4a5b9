import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { type Static, Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { isHourly } from '../../../core/perkara/due.ts'
import type { Choice } from '../../../core/perkara/look.ts'
import { countSections } from '../../../core/petugas/home.ts'
import { DECIDERS } from '../../../intake/usulan/look-usulan.ts'
import { MARKS } from '../../../benefits/verifikasi/marks.ts'
import { VISIT_OF } from '../../../benefits/verifikasi/visit-people.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { findOwnFigures } from '../figures/home-figures.tsx'
import { atOf } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import { HomePage, type WaitingWork } from './home-page.tsx'
import {
  isOffered,
  isTypable,
  type KindOfCase,
  kindsOf,
  type OfficeDeps,
  sectionsOf,
} from '../frame/office.ts'
import { runPage } from '../frame/run-page.ts'
import { hrefOf } from './queue-address.ts'
import { ORDER_NAMES, readSorted } from './queue-order.ts'
import { QueuePage } from './queue-page.tsx'
import { countMarks, type MarkCounts, pickMarked, type QueuePart, readMarked } from './queue-marks.ts'
import {
  findFirst,
  findTurns,
  openStatuses,
  PAGE,
  type QueuePlace,
  readQueue,
  type Turn,
  type Waiting,
} from '../frame/queue-store.ts'
import { findWaitingRecords } from '../forms/waiting-records.ts'
import { lookStuck } from '../stuck/look-stuck.ts'
import { listStarts } from '../tasks/list-tasks.ts'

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

/** /petugas: the work that waits for an officer. /petugas/{kind}: the cases of a kind. */
export function addQueuePages(scope: FastifyInstance, deps: OfficeDeps): void {
  addHomePage(scope, deps)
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
function withCases(turns: readonly Turn[], waiting: readonly Waiting[] | undefined): readonly Turn[] {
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

function addHomePage(scope: FastifyInstance, deps: OfficeDeps): void {
  scope.get('/petugas', async (request, reply) => {
    const html = await runPage(deps, request, async (act) => {
      const frame = await readFrame(act, deps, atOf(request))
      const turns = findTurns(
        act,
        kindsOf(deps.acts).flatMap(({ acts }) => acts),
      )
      const firsts = await findFirst(act, withCases(turns, frame.waiting))
      const work = frame.waiting.flatMap((one): WaitingWork[] => {
        const first = firsts.find(({ jenis, status }) => jenis === one.jenis && status === one.status)
        const acts = actsOf(turns, one)
        return first ? [{ ...one, acts, href: hrefOfWork(act, deps, one, acts), tenggat: first.tenggat }] : []
      })
      const sections = await countSections(act, sectionsOf(act, deps))
      const stuck = await lookStuck(act, deps)
      const records = await findWaitingRecords(act, deps)
      const figures = await findOwnFigures(act, deps.wilayah)
      const first = (firsts.find((row) => isEmergency(turns, row, act.now)) ?? firsts[0])?.perkara_id
      return renderPage(
        <HomePage
          {...{ frame, work, first, sections, now: act.now }}
          records={[...records, ...frame.usulLinks]}
          starts={listStarts(act, deps)}
          stuck={stuck}
          figures={figures}
        />,
      )
    })
    return sendAnswer(reply, htmlAnswer(html))
  })
}

const DAY_MS = 86_400_000

/** Is a case of a status that can be due within hours due today? Somebody waits for a doctor, however late other work is. */
function isEmergency(
  turns: readonly Turn[],
  { jenis, status, tenggat }: Awaited<ReturnType<typeof findFirst>>[number],
  now: Date,
): boolean {
  const { kind } = turns.find((turn) => turn.kind.jenis === jenis) ?? {}
  const due = kind?.tempo[status]
  const rules = typeof due === 'object' ? Object.values(due) : [due]
  return rules.some(isHourly) && tenggat.getTime() <= now.getTime() + DAY_MS
}

/** A queue has names only for who decides; others find them on their route, or on the page that takes an act for many. */
function hrefOfWork(
  { actor }: Act,
  { acts }: OfficeDeps,
  { jenis, status }: Waiting,
  [only = '', ...others]: readonly string[],
): string {
  if (actor.peran in VISIT_OF && jenis === 'usulan') return '/petugas/rute'
  const isMany = kindsOf(acts).some(({ kind, acts: own }) => {
    return kind.jenis === jenis && own.some(({ tindakan, bulk }) => tindakan === only && bulk)
  })
  if (isMany && others.length === 0 && !DECIDERS.includes(actor.peran)) return `/petugas/${jenis}/${only}`
  return hrefOf(jenis, { status })
}

function actsOf(turns: readonly Turn[], { jenis, status }: Waiting): string[] {
  const own = turns.filter((turn) => turn.kind.jenis === jenis && turn.status === status)
  return [...new Set(own.flatMap(({ steps }) => steps.map(({ tindakan }) => tindakan)))]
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
