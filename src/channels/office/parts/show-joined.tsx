import type { Act } from '../../../platform/audit/act.ts'
import { countSections } from '../../../core/petugas/home.ts'
import type { Shown } from '../frame/add-page.tsx'
import type { Frame } from '../frame/frame.tsx'
import { hrefOfPart, type Joined } from '../frame/joined.ts'
import { type OfficeDeps, sectionsOf } from '../frame/office.ts'
import { listParts } from './list-parts.ts'
import type { PartQuery, PartView } from './part.ts'
import { JoinedPage, type ShownPart } from './part-page.tsx'

/** Reads the parts of a joined page. Its lead stands first, then the parts in which something waits. */
export async function showJoined(
  act: Act,
  deps: OfficeDeps,
  joined: Joined,
  { query, frame }: { query: PartQuery; frame: Frame },
): Promise<Shown> {
  const all = listParts(deps)
  const asked = query['bagian'] ?? joined.parts[0]
  const shown: ShownPart[] = []
  for (const name of joined.parts) {
    const part = all.find((one) => one.name === name)
    if (!part?.mayOpen(act)) continue
    const view = await part.show(act, name === asked ? query : {}, frame)
    const isLead = part.isLead === true
    shown.push({ ...view, name, isLead, waiting: isLead ? 0 : await countWaiting(act, deps, name, view) })
  }
  const parts = shown.toSorted(
    (a, b) => Number(b.isLead) - Number(a.isLead) || Math.sign(b.waiting) - Math.sign(a.waiting),
  )
  const title = parts.find(({ isLead }) => isLead)?.title ?? joined.text
  return { title, body: <JoinedPage title={title} parts={parts} /> }
}

async function countWaiting(act: Act, deps: OfficeDeps, name: string, view: PartView): Promise<number> {
  const own = sectionsOf(act, deps).filter(({ path }) => path.split('#')[0] === hrefOfPart(name))
  const counted = (await countSections(act, own)).reduce((sum, { jumlah }) => sum + (jumlah ?? 0), 0)
  // some counts include the acts that wait for a second officer
  return Math.max(counted, view.usulList?.filter(({ isMine }) => isMine).length ?? 0)
}
