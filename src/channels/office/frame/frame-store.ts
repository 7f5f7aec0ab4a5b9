import type { FastifyRequest } from 'fastify'
import type { Act } from '../../../platform/audit/act.ts'
import { hasOutage } from '../../../platform/db/outage.ts'
import { NATIONAL_ROLES } from '../../../platform/db/transaction.ts'
import { showIn, say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { findNotice, serviceOf } from '../../../platform/http/page-context.ts'
import { chosenBahasa, switchAddress } from '../../../platform/http/office-language.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { findWaitingUsul, type Usul } from '../../../core/perkara/usul-store.ts'
import { INBOX } from '../queue/queue-address.ts'
import type { Frame, MenuLink } from './frame.tsx'
import { arrangeMenu } from './menu.ts'
import { isOffered, isStandIn, kindsOf, mayTake, type OfficeDeps, officeActsOf } from './office.ts'
import { listNouns, listPages } from './pages.ts'
import { countWaiting, findTurns, type Waiting } from './queue-store.ts'

export interface OfficeFrame extends Frame {
  waiting: readonly Waiting[]
  /** Pages with acts that a first officer sent and that this officer may confirm. */
  usulLinks: readonly MenuLink[]
}

/** The frame of a page, with the number of cases that wait for the officer, by kind and status. */
export function readFrame(act: Act, deps: OfficeDeps, request: FastifyRequest): Promise<OfficeFrame> {
  return showIn(chosenBahasa(request), () => readParts(act, deps, request))
}

async function readParts(act: Act, deps: OfficeDeps, request: FastifyRequest): Promise<OfficeFrame> {
  const turns = kindsOf(deps.acts).flatMap(({ acts }) => findTurns(act, acts))
  const waiting = await countWaiting(act, turns)
  // an account that waits has no region, so on Citus every worker would be asked
  const proposed = act.actor.isWaiting ? [] : await findWaitingUsul(act, followsMinistry(act, deps))
  const usulLinks = findUsulLinks(act, deps, proposed)
  const counts = [...waiting.map(({ jumlah, isMore }) => ({ href: INBOX, jumlah, isMore })), ...usulLinks]
  const menu = arrangeMenu(listPages(act, deps).map((page) => withCount(page, counts)))
  const place = placeOf(act.actor.tugas, deps)
  const coach = await showIn('id', () => deps.findCoach?.(act.actor))
  return {
    officer: requireActor(request),
    place,
    menu,
    path: request.url.split('?')[0] ?? '/petugas',
    isDemo: request.server.isDemo,
    hasOutage: hasOutage(act.tx),
    demo: serviceOf(request).demo,
    language: { bahasa: chosenBahasa(request), switchHref: switchAddress(request) },
    coach,
    notice: () => findNotice(request),
    waiting,
    usulLinks,
  }
}

function withCount(page: MenuLink, counts: readonly Omit<MenuLink, 'text'>[]): MenuLink {
  const own = counts.filter(({ href }) => href === page.href)
  const jumlah = sumBy(own, (one) => one.jumlah ?? 0)
  return { ...page, jumlah, isMore: own.some(({ isMore }) => isMore) }
}

/** Whether this officer can be the second one for an act that an officer of the ministry began. */
function followsMinistry(asking: Act, deps: OfficeDeps): boolean {
  return officeActsOf(deps.acts).some((act) =>
    NATIONAL_ROLES.some((peran) => mayTake(asking, act, { tindakan: act.tindakan, petugas_id: '', peran })),
  )
}

function findUsulLinks(asking: Act, deps: OfficeDeps, usulList: readonly Usul[]): MenuLink[] {
  if (usulList.length === 0) return []
  // the home page lists what stands in for an absent party (waiting-records.ts)
  const own = officeActsOf(deps.acts).filter((act) => isOffered(act, asking) && !isStandIn(act, asking.luar))
  return listNouns(asking, deps).flatMap((noun) => {
    const waiting = usulList.filter((one) =>
      own.some((act) => act.noun === noun && mayTake(asking, act, one)),
    )
    const link = { href: `/petugas/${noun}`, text: say(`noun.${noun}`), jumlah: waiting.length }
    return waiting.length > 0 ? [link] : []
  })
}

function placeOf([first = '', ...more]: readonly string[], { wilayah }: OfficeDeps): string {
  const nama = first === '' ? say('nasional') : wilayah.nama(first)
  return more.length === 0 ? nama : say('dan_lain', { nama, jumlah: more.length })
}
