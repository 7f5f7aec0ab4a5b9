import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import type { Reader, Work, WorkItem } from './work.ts'
import { isVillageRegister, PIHAK_OF } from '../../platform/db/installation/pihak.ts'
import { isVillageWork } from '../petugas/village-preset.ts'

/** The open items of one source, the earliest due date first. */
export interface OpenWork {
  work: Work
  items: readonly WorkItem[]
}

/** The sources with open items that this officer owns, or supervises without owning them. */
export async function readWork(
  act: Act,
  sources: readonly Work[],
  reader: Reader,
  needsCounts: boolean = true,
): Promise<OpenWork[]> {
  const open: OpenWork[] = []
  for (const work of sources.filter((one) => isReader(act, one, reader))) {
    const source = work.uncounted && !needsCounts ? { waiting: work.uncounted } : work
    const items = await readItems(act, source, reader)
    if (countItems(items) > 0) open.push({ work, items })
  }
  return open
}

function isReader({ actor, luar }: Act, work: Work, reader: Reader): boolean {
  const { owners, whenLate, isAssigned = false, tanpa, dengan } = work
  if (actor.isWaiting || actor.ditelaah || luar.some((pihak) => pihak === PIHAK_OF[actor.peran])) return false
  if ((tanpa && !luar.includes(tanpa)) || (dengan && luar.includes(dengan))) return false
  const isOwner = owners.includes(actor.peran)
  if (reader === 'owner' && actor.isUnconfirmed && isApproval(work)) return false
  if (isVillageRegister({ luar })) return reader === 'owner' && isOwner && isVillageWork(actor, work.name)
  return reader === 'owner' ? isOwner : whenLate.includes(actor.peran) && (isAssigned || !isOwner)
}

/** News of a refused request is of this kind too, and asks for no answer. */
function isApproval({ cost }: Work): boolean {
  return cost.kind === 'persetujuan' && cost.class !== 'opportunity'
}

export async function readItems(
  act: Act,
  work: Pick<Work, 'waiting'>,
  reader: Reader = 'owner',
): Promise<WorkItem[]> {
  const waiting = work.waiting(act, reader)
  if (waiting instanceof Promise) return (await waiting).filter(({ jumlah }) => jumlah !== 0).sort(byDue)
  return (await sql<WorkItem>`select * from (${waiting}) w order by due`.execute(act.tx)).rows
}

export function countItems(items: readonly Pick<WorkItem, 'jumlah'>[]): number {
  return sumBy(items, ({ jumlah = 1 }) => jumlah)
}

/** What has no deadline comes last. */
export function byDue(a: Pick<WorkItem, 'due'>, b: Pick<WorkItem, 'due'>): number {
  return (a.due?.getTime() ?? Number.MAX_VALUE) - (b.due?.getTime() ?? Number.MAX_VALUE)
}

/** The one definition of late, for cases and other work. */
export function isLate({ due }: Pick<WorkItem, 'due'>, now: Date): boolean {
  return due !== null && due <= now
}
