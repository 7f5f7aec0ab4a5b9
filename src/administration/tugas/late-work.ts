import type { Act } from '../../platform/audit/act.ts'
import { sectionsOf, type Declared } from '../../core/perkara/office/declared.ts'
import { type OpenWork, readWork, byDue, isLate } from '../../core/work/read-work.ts'
import { findOwnRegency } from '../../core/perkara/queue/queue-store.ts'
import type { WorkItem } from '../../core/work/work.ts'
import { findAppointed, type Officer } from '../kantor/stuck/stuck-store.ts'
import { listPages } from '../../core/perkara/office/pages.ts'
import { say } from '../../platform/lib/language.ts'
import { placeWork } from '../../core/work/place-work.ts'
import { isOpportunity, listInbox, listLate } from './inbox.ts'
import { listItems } from './matters.ts'
import { listLateCases } from './look-stuck.ts'
import { formatAwaited, formatLate, formatRoles, remedyOfMissing, linkHandOver } from './awaited.ts'

/** Work of other officers that is late, or that nobody who is here can do. */
export interface LateRow {
  text: string
  /** Undefined: the supervisor's role has no page for it. */
  href: string | undefined
  jumlah: string
  due: Date | null
  awaited: string
  /** What the supervisor can do. */
  remedy: { text: string; href?: string } | undefined
}

/** What this officer supervises and must hear of, the longest overdue first. */
export async function listLateWork(
  act: Act,
  deps: Declared,
  supervised?: readonly OpenWork[],
): Promise<LateRow[]> {
  const cases = act.actor.peran === 'kepala_opd' ? await listLateCases(act, deps) : []
  const open = supervised ?? (await readSupervised(act, deps))
  return [...cases, ...(await listLateSources(act, deps, open))].sort(byDue)
}

export async function readSupervised(act: Act, deps: Pick<Declared, 'work'>): Promise<OpenWork[]> {
  const sources = deps.work.filter((work) => !isOpportunity(work))
  return placeWork(act, await readWork(act, sources, 'supervisor', false))
}

async function listLateSources(act: Act, deps: Declared, open: readonly OpenWork[]): Promise<LateRow[]> {
  if (open.length === 0) return []
  const regency = findOwnRegency(act)
  const officers = regency === null ? null : await findAppointed(act, regency)
  const pages = [
    ...listPages(act, deps).map(({ href }) => href),
    ...sectionsOf(act, deps).map(({ path }) => path),
  ]
  return open.flatMap((source): LateRow[] => {
    const { work, items } = source
    const owners = officers?.filter(({ peran }) => work.owners.includes(peran))
    const isOrphaned = owners?.every(({ sampai }) => sampai)
    const late = items.filter((one) =>
      isOrphaned ? !hasOtherTaker(one, officers ?? []) : isLate(one, act.now),
    )
    if (late.length === 0) return []
    const awaited = (owners ?? []).filter((one) =>
      late.some((item) => (item.petugas_id ?? one.petugas_id) === one.petugas_id),
    )
    const tasks = listInbox(listItems(isOrphaned ? { work, items: late } : source))
    return [
      {
        text: say(`tugas.${work.name}`),
        href: pages.includes(work.href.replace(/[?#].*/, '')) ? work.href : undefined,
        jumlah: formatLate(listLate(tasks, act.now).length, tasks.length),
        due: late[0]?.due ?? null,
        awaited: awaited.length > 0 ? formatAwaited(awaited) : formatRoles(work.owners),
        remedy: owners?.length === 0 ? remedyOfMissing(work.owners) : linkHandOver(act, awaited),
      },
    ]
  })
}

/** Somebody of another role is here to do it. If it gets late, their own source tells. */
function hasOtherTaker({ sharedWith = [], kode_desa }: WorkItem, officers: readonly Officer[]): boolean {
  return officers.some(
    ({ peran, sampai, tugas }) =>
      sharedWith.includes(peran) && !sampai && tugas.some((kode) => kode_desa?.startsWith(kode) ?? true),
  )
}
