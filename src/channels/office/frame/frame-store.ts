import type { Act } from '../../../platform/audit/act.ts'
import type { SignedIn } from '../../../platform/http/session.ts'
import { findWaitingUsul, type Usul } from '../../../core/perkara/usul-store.ts'
import { findPlace } from '../../../core/periode/periode-store.ts'
import { tellClock } from './clock.ts'
import type { Frame, MenuLink } from './frame.tsx'
import {
  hasOwnPage,
  isOffered,
  isStandIn,
  isTypable,
  kindsOf,
  mayTake,
  type OfficeDeps,
  officeActsOf,
  sectionsOf,
} from './office.ts'
import { countWaiting, findTurns, type Turn, type Waiting } from './queue-store.ts'
import { say } from './words.ts'

export type OfficeFrame = Frame & { waiting: readonly Waiting[] }

/** The frame of a page, with the number of cases that wait for the officer, by kind and status. */
export async function readFrame(
  act: Act,
  deps: OfficeDeps,
  { officer, path, isDemo }: { officer: SignedIn; path: string; isDemo: boolean },
): Promise<OfficeFrame> {
  const { kabkota } = act.actor
  const kinds = kindsOf(deps.acts)
  const turns = findTurns(
    act,
    kinds.flatMap(({ acts }) => acts),
  )
  const waiting = await countWaiting(act, turns)
  const tempat = await findPlace(act.tx, /^\d{4}$/.test(kabkota) ? kabkota : null)
  const menu = [
    { title: say('menunggu_anda'), links: waitingLinks(turns, waiting) },
    {
      title: say('pekerjaan_lain'),
      links: sectionsOf(act, deps)
        .filter(({ isRare }) => !isRare)
        .map((section) => ({ href: section.path, text: section.nama })),
    },
    { title: say('kantor'), links: nounLinks(act, deps, await findWaitingUsul(act)) },
  ]
  const place = placeOf(act.actor.tugas, deps)
  const coach = await deps.findCoach?.(act.actor)
  return { officer, place, clock: tellClock(act.now, tempat), menu, path, isDemo, coach, waiting }
}

/** One link for each kind of case that this role works on. */
function waitingLinks(turns: readonly Turn[], waiting: readonly Waiting[]): MenuLink[] {
  return [...new Set(turns.map(({ kind }) => kind.jenis))].map((jenis) => {
    const own = waiting.filter((one) => one.jenis === jenis)
    return {
      href: `/petugas/${jenis}`,
      text: say(`jenis.${jenis}`),
      jumlah: own.reduce((sum, { jumlah }) => sum + jumlah, 0),
    }
  })
}

/**
 * Menu links to nouns with something to show: existing data, or a form to start. Each has the number of acts that
 * wait for this officer as the second one.
 */
function nounLinks(asking: Act, deps: OfficeDeps, usulList: readonly Usul[]): MenuLink[] {
  const own = officeActsOf(deps.acts).filter((act) => isOffered(act, asking))
  const shown = own.filter(
    (act) => !hasOwnPage(act.noun, deps) && (act.noun in deps.nouns || isTypable(act, deps)),
  )
  return [...new Set(shown.map(({ noun }) => noun))].map((noun) => {
    // the home page lists what stands in for an absent party (waiting-records.ts)
    const plain = own.filter((act) => act.noun === noun && !isStandIn(act, asking.luar))
    const waiting = usulList.filter((one) => plain.some((act) => mayTake(asking, act, one)))
    const link = { href: `/petugas/${noun}`, text: say(`noun.${noun}`) }
    return waiting.length > 0 ? { ...link, jumlah: waiting.length } : link
  })
}

function placeOf([first = '', ...more]: readonly string[], { wilayah }: OfficeDeps): string {
  const nama = first === '' ? say('nasional') : wilayah.nama(first)
  return more.length === 0 ? nama : say('dan_lain', { nama, jumlah: more.length })
}
