import { sumBy } from '../../../platform/lib/sum.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { countSections } from '../../../core/petugas/home.ts'
import type { Shown } from '../frame/add-page.tsx'
import { hrefOfPart, type Joined, RARE } from '../frame/joined.ts'
import { type OfficeDeps, sectionsOf } from '../frame/office.ts'
import { listParts } from './list-parts.ts'
import type { PartQuery, PartView } from './part.ts'
import { JoinedPage, type ShownPart } from './part-page.tsx'

const ORDER = ['work', 'waiting', 'overview', undefined] as const

/** Parts whose tables are long and hold no waiting work. Their own address shows every row. */
const LONG: readonly string[] = ['petugas', 'hari_libur']
const FIRST_ROWS = 8

/** Reads the parts of a joined page, and puts those in which something waits first. */
export async function showJoined(
  act: Act,
  deps: OfficeDeps,
  joined: Joined,
  query: PartQuery,
): Promise<Shown> {
  const all = listParts(deps)
  const asked = query['bagian'] ?? joined.parts[0]
  const shown: (ShownPart & { rank: number })[] = []
  for (const name of joined.parts) {
    const part = all.find((one) => one.name === name)
    if (!part?.mayOpen(act)) continue
    const whole = await part.show(act, name === asked ? query : {})
    if (name !== asked && RARE.includes(name) && isEmpty(whole)) continue
    const view = name !== asked && LONG.includes(name) ? shorten(name, whole) : whole
    const waiting = part.lead ? countOwn(view) : await countWaiting(act, deps, name, view)
    const rank = ORDER.indexOf(part.lead === 'work' ? 'work' : waiting > 0 ? 'waiting' : part.lead)
    shown.push({ ...view, name, isLead: part.lead !== undefined, waiting, rank })
  }
  const parts = shown.toSorted((a, b) => a.rank - b.rank)
  const title = parts.find(({ isLead }) => isLead)?.title ?? joined.text
  return { title, body: <JoinedPage title={title} parts={parts} /> }
}

async function countWaiting(act: Act, deps: OfficeDeps, name: string, view: PartView): Promise<number> {
  const own = sectionsOf(act, deps).filter(({ path }) => path.split('#')[0] === hrefOfPart(name))
  const counted = sumBy(await countSections(act, own), ({ jumlah }) => jumlah ?? 0)
  // some counts include the acts that wait for a second officer
  return Math.max(counted, countOwn(view))
}

/** The proposed acts that this officer may confirm. */
function countOwn({ usulList = [] }: PartView): number {
  return usulList.filter(({ isMine }) => isMine).length
}

function isEmpty({ sections = [], usulList = [] }: PartView): boolean {
  return sections.length === 0 && usulList.length === 0
}

function shorten(name: string, view: PartView): PartView {
  const next = { href: hrefOfPart(name), text: say('gabungan.semua') }
  const sections = view.sections?.map((one) =>
    one.rows.length > FIRST_ROWS ? { ...one, rows: one.rows.slice(0, FIRST_ROWS), next } : one,
  )
  return { ...view, sections: sections ?? [] }
}
