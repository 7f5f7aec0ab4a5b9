import type { Act } from '../../platform/audit/act.ts'
import { sectionsOf, type Declared } from '../../core/perkara/office/declared.ts'
import { readWork, byDue, isLate } from '../../core/work/read-work.ts'
import { findOwnRegency, formatWaiting } from '../../core/perkara/queue/queue-store.ts'
import { findAppointed } from '../kantor/stuck/stuck-store.ts'
import { listPages } from '../../core/perkara/office/pages.ts'
import { rowOf } from './own-work.ts'
import { listLateCases } from './look-stuck.ts'
import { formatAwaited, formatRoles, remedyOfMissing, linkHandOver } from './awaited.ts'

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
export async function listLateWork(act: Act, deps: Declared): Promise<LateRow[]> {
  const cases = act.actor.peran === 'kepala_opd' ? await listLateCases(act, deps) : []
  return [...cases, ...(await listLateSources(act, deps))].sort(byDue)
}

async function listLateSources(act: Act, deps: Declared): Promise<LateRow[]> {
  const open = await readWork(act, deps.work, 'supervisor')
  if (open.length === 0) return []
  const regency = findOwnRegency(act)
  const officers = regency === null ? null : await findAppointed(act, regency)
  const pages = [
    ...listPages(act, deps).map(({ href }) => href),
    ...sectionsOf(act, deps).map(({ path }) => path),
  ]
  return open.flatMap(({ work, items }): LateRow[] => {
    const owners = officers?.filter(({ peran }) => work.owners.includes(peran))
    const isOrphaned = owners?.every(({ sampai }) => sampai) && !work.isUpkeep
    const late = isOrphaned ? items : items.filter((one) => isLate(one, act.now))
    if (late.length === 0) return []
    const awaited = (owners ?? []).filter((one) =>
      late.some((item) => (item.petugas_id ?? one.petugas_id) === one.petugas_id),
    )
    const row = rowOf({ work, items: late })
    return [
      {
        text: row.text,
        href: pages.includes(work.href) ? work.href : undefined,
        jumlah: formatWaiting(row),
        due: row.due,
        awaited: awaited.length > 0 ? formatAwaited(awaited) : formatRoles(work.owners),
        remedy: owners?.length === 0 ? remedyOfMissing(work.owners) : linkHandOver(act, awaited),
      },
    ]
  })
}
