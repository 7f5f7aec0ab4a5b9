import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { enterPlan } from '../../../platform/db/plans.ts'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { CaseAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { Choice } from '../../../core/perkara/look.ts'
import { addPage, type Shown } from '../../../platform/http/add-page.ts'
import type { MenuLink } from '../../../core/perkara/office/pages.ts'
import type { OfficeFrame } from '../frame/frame-store.ts'
import { isOffered } from '../../../core/perkara/act-roles.ts'
import { isTypable, type KindOfCase, kindsOf, sectionsOf } from '../../../core/perkara/office/declared.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { findOwnRegency, findTurns } from '../../../core/perkara/queue/queue-store.ts'
import { readBundleLines } from './bundle-lines.ts'
import { findPage, QUEUE_QUERY, type QueueQuery } from '../../../administration/tugas/queue/find-cases.ts'
import { hrefOf, INBOX } from '../../../core/perkara/queue/queue-address.ts'
import { linkOfAct, linkOfQueue, QueuePage } from './queue-page.tsx'
import { INBOX_QUERY, type InboxQuery } from '../../../administration/tugas/pages/inbox-address.ts'
import { showInbox } from '../inbox/show-inbox.tsx'
import { readOtherRoles } from '../inbox/other-roles.ts'
import { PERAN_PETUGAS } from '../../../core/petugas/petugas.ts'

/** Of each other role of the officer. */
const ROWS_OF_ROLE = 10

/** /petugas/tugas: the inbox, or with a filter of cases their queue. /petugas/{kind} redirects to that. */
export function addQueuePages(scope: FastifyInstance, deps: OfficeDeps): void {
  const all = kindsOf(deps.acts)
  const kindsFor = (act: Act) => all.filter(({ acts }) => acts.some((one) => isOffered(one, act)))
  addPage(scope, deps, {
    path: INBOX,
    peran: PERAN_PETUGAS,
    query: Type.Object({
      jenis: Type.Optional(Type.Enum(all.map(({ kind }) => kind.jenis))),
      ...QUEUE_QUERY.properties,
      ...INBOX_QUERY.properties,
      baru: Type.Optional(Uuid),
    }),
    prepare: async ({ query, request }) =>
      isQueue(query) || isNarrowed(query) ? [] : readOtherRoles(deps, request, ROWS_OF_ROLE),
    show(act, { query: asked, frame, prepared: roles }) {
      const { jenis, baru, golongan, lewat, desa, halaman, ...query } = asked
      const offered = kindsFor(act)
      if (isQueue(asked)) return showQueue(act, deps, { frame, jenis, baru, query, offered })
      return showInbox(act, deps, {
        frame,
        query: { golongan, lewat, desa, halaman },
        saved: baru,
        roles,
        ...listCaseLinks(act, deps, offered),
      })
    },
  })
  const typed = scope.withTypeProvider<TypeBoxTypeProvider>()
  for (const of of all)
    typed.get(
      `/petugas/${of.kind.jenis}`,
      { schema: { querystring: QUEUE_QUERY } },
      async (request, reply) => {
        await runAct(deps, requireActor(request), async (act) => {
          if (!kindsFor(act).includes(of)) throw new Problem('sesi.peran_salah')
        })
        return sendAnswer(reply, redirectAnswer(hrefOf(of.kind.jenis, request.query)))
      },
    )
}

/** A filter or a later page is about the work of this role. */
function isNarrowed({ golongan, lewat, desa, halaman = '1' }: InboxQuery): boolean {
  return Boolean(golongan ?? lewat ?? desa) || halaman !== '1'
}

function isQueue(query: object): boolean {
  return ['jenis', ...Object.keys(QUEUE_QUERY.properties)].some((name) => name in query)
}

/** The queues of this officer, and the forms that begin a case. */
function listCaseLinks(
  act: Act,
  deps: OfficeDeps,
  offered: readonly KindOfCase[],
): Record<'queues' | 'begin', MenuLink[]> {
  const own = act.actor.ditelaah ? [] : offered.filter((of) => hasWork(act, deps, of))
  const [only] = own.length === 1 ? own : []
  return {
    queues: own.map(({ kind: { jenis } }) => linkOfQueue(jenis)),
    begin: listBeginnings(act, deps, only?.kind.jenis, only?.acts.filter((one) => isOffered(one, act)) ?? []),
  }
}

async function showQueue(
  act: Act,
  deps: OfficeDeps,
  asked: {
    frame: OfficeFrame
    jenis: string | undefined
    baru: string | undefined
    query: QueueQuery
    offered: readonly KindOfCase[]
  },
): Promise<Shown> {
  const { frame, query, offered } = asked
  const own = offered.filter((of) => hasWork(act, deps, of))
  // a role with one kind needs no filter
  const jenis = asked.jenis ?? (own.length === 1 ? own[0]?.kind.jenis : undefined)
  const kinds = jenis === undefined ? own : offered.filter(({ kind }) => kind.jenis === jenis)
  if (offered.length === 0 || (jenis !== undefined && kinds.length === 0))
    throw new Problem('sesi.peran_salah')
  // which index finds a part of a regency depends on that part
  if (findOwnRegency(act) !== null && !query.wilayah && !query.urut) enterPlan(act, 'byKeys')
  const page = await findPage(act, kinds, query, frame.waiting)
  const acts = kinds.flatMap((of) => of.acts).filter((one) => isOffered(one, act))
  const bulk = acts.flatMap((declared) => {
    const statuses = declared.bulk ? findWaitingStatuses(act, declared, frame) : []
    return statuses.length > 0 ? [{ declared, statuses }] : []
  })
  const title = say(jenis === undefined ? 'kotak_tugas' : `jenis.${jenis}`)
  const body = (
    <QueuePage
      {...page}
      title={title}
      saved={asked.baru}
      jenis={jenis}
      kinds={own.map(({ kind }) => kind.jenis)}
      query={query}
      frame={frame}
      lines={await readBundleLines(act, deps, page.bundles, query.bagian !== 'semua')}
      bulk={bulk}
      begin={listBeginnings(act, deps, jenis, acts)}
      places={placesOf(act.actor.tugas, query.wilayah, deps)}
      villageOf={(kode) => deps.wilayah.path(kode).slice(-2).toReversed()}
      now={act.now}
    />
  )
  return { title, body }
}

/** The acts that begin a case of the chosen kind, and the paper forms that do. Without a kind, every paper form. */
function listBeginnings(
  act: Act,
  deps: OfficeDeps,
  jenis: string | undefined,
  acts: readonly CaseAct[],
): MenuLink[] {
  const own = jenis === undefined ? [] : acts.filter((one) => one.begin && isTypable(one, deps))
  const papers = sectionsOf(act, deps).filter(({ begins }) => begins && begins === (jenis ?? begins))
  return [...own.map(linkOfAct), ...papers.map(({ path, nama }) => ({ href: path, text: say(nama) }))]
}

/** Whether cases of this kind can wait for the officer, or the officer can begin one here. */
function hasWork(act: Act, deps: OfficeDeps, { acts }: KindOfCase): boolean {
  return (
    findTurns(act, acts).length > 0 ||
    acts.some((one) => one.begin && isOffered(one, act) && isTypable(one, deps))
  )
}

/** The statuses in which cases wait for this act. Records of an outside party's steps are made one case at a time. */
function findWaitingStatuses(act: Act, declared: CaseAct, { waiting }: OfficeFrame): string[] {
  return findTurns(act, [declared])
    .filter(({ steps }) => steps.some(({ peran }) => peran !== 'luar'))
    .map(({ status }) => status)
    .filter((status) => waiting.some((one) => one.jenis === declared.kind.jenis && one.status === status))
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
