import type { FastifyInstance } from 'fastify'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { isHourly } from '../../../core/perkara/due.ts'
import { countSections } from '../../../core/petugas/home.ts'
import { countPertolongan } from '../../../intake/pertolongan/look-pertolongan.ts'
import { DECIDERS } from '../../../intake/usulan/look-usulan.ts'
import { VISIT_OF } from '../../../benefits/verifikasi/visit-people.ts'
import { listReady } from '../../../measures/bnba/ready-lists.ts'
import { HOME_READERS } from '../bnba/ready-links.tsx'
import { findOwnFigures } from '../figures/home-figures.tsx'
import { readMonthCard } from '../bulan/month-card.tsx'
import { addPage, type Shown } from '../frame/add-page.tsx'
import type { OfficeFrame } from '../frame/frame-store.ts'
import { findWorkName } from './name-work.ts'
import { HomePage, type WaitingWork } from './home-page.tsx'
import { kindsOf, type OfficeDeps, sectionsOf } from '../frame/office.ts'
import { hrefOf } from '../queue/queue-address.ts'
import { findFirst, findTurns, type Turn, type Waiting } from '../frame/queue-store.ts'
import { findWaitingRecords } from '../forms/waiting-records.ts'
import { showWaiting } from '../pengakuan/waiting-page.tsx'
import { lookStuck } from '../stuck/look-stuck.ts'
import { listStarts } from '../tasks/list-tasks.ts'
import { withCases } from '../queue/find-cases.ts'

/** /petugas: the work that waits for an officer. */
export function addHomePage(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: '/petugas',
    peran: () => true,
    show: (act, { frame }) => (act.actor.isWaiting ? showWaiting() : showHome(act, deps, frame)),
  })
}

async function showHome(act: Act, deps: OfficeDeps, frame: OfficeFrame): Promise<Shown> {
  const turns = findTurns(
    act,
    kindsOf(deps.acts).flatMap(({ acts }) => acts),
  )
  const firsts = await findFirst(act, withCases(turns, frame.waiting))
  const work = frame.waiting.flatMap((one): WaitingWork[] => {
    const first = firsts.find(({ jenis, status }) => jenis === one.jenis && status === one.status)
    const turn = turns.find(({ kind, status }) => kind.jenis === one.jenis && status === one.status)
    if (!first || !turn) return []
    const nama = findWorkName(act.actor.peran, turn) ?? say(`jenis.${one.jenis}`)
    return [{ ...one, nama, href: hrefOfWork(act, deps, one, actsOf(turn)), tenggat: first.tenggat }]
  })
  const sections = sectionsOf(act, deps)
  const body = (
    <HomePage
      frame={frame}
      requests={
        sections.some(({ path }) => path === '/petugas/pertolongan') ? await countPertolongan(act) : null
      }
      work={work}
      first={(firsts.find((row) => isEmergency(turns, row, act.now)) ?? firsts[0])?.perkara_id}
      month={await readMonthCard(act, frame.waiting)}
      sections={await countSections(act, sections)}
      records={[...(await findWaitingRecords(act, deps)), ...frame.usulLinks]}
      starts={listStarts(act, deps)}
      ready={HOME_READERS.includes(act.actor.peran) ? listReady(act) : []}
      stuck={await lookStuck(act, deps)}
      figures={await findOwnFigures(act, deps.wilayah)}
      machine={act.actor.peran === 'admin_kabkota' && deps.lookMachine ? await deps.lookMachine() : []}
      now={act.now}
    />
  )
  return { title: say('menunggu_anda'), body }
}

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

function actsOf({ steps }: Turn): string[] {
  return [...new Set(steps.map(({ tindakan }) => tindakan))]
}
