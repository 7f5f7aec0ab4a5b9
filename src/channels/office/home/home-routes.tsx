import type { FastifyInstance } from 'fastify'
import type { Act } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { isHourly } from '../../../core/perkara/due.ts'
import { countSections } from '../../../core/petugas/home.ts'
import { DECIDERS } from '../../../intake/usulan/look-usulan.ts'
import { VISIT_OF } from '../../../benefits/verifikasi/visit-people.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { findOwnFigures } from '../figures/home-figures.tsx'
import { atOf } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import { HomePage, type WaitingWork } from './home-page.tsx'
import { kindsOf, type OfficeDeps, sectionsOf } from '../frame/office.ts'
import { runPage } from '../frame/run-page.ts'
import { hrefOf } from '../queue/queue-address.ts'
import { findFirst, findTurns, type Turn, type Waiting } from '../frame/queue-store.ts'
import { findWaitingRecords } from '../forms/waiting-records.ts'
import { lookStuck } from '../stuck/look-stuck.ts'
import { listStarts } from '../tasks/list-tasks.ts'
import { withCases } from '../queue/find-cases.ts'

/** /petugas: the work that waits for an officer. */
export function addHomePage(scope: FastifyInstance, deps: OfficeDeps): void {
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
