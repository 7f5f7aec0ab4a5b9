import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Act } from '../../../platform/audit/act.ts'
import type { OfficeDeps } from './office.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { placeWork } from '../../../core/work/place-work.ts'
import { type OpenWork, readWork } from '../../../core/work/read-work.ts'
import type { Work } from '../../../core/work/work.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { INBOX } from '../../../core/perkara/queue/queue-address.ts'
import { isOpportunity } from '../../../administration/tugas/inbox.ts'

// Every page shows the number of tasks, and reading all sources takes longer than most pages. So the items that are no
// cases are kept for some minutes. A page that lists them reads them again.

export const KEPT_MS = 5 * 60_000
/** Of all officers together. */
export const MOST_ITEMS = 50_000
const OVERVIEWS: readonly string[] = ['/petugas', INBOX, '/petugas/kemajuan']

interface Kept {
  session: string
  at: number
  open: OpenWork[]
  size: number
}

const kept = new WeakMap<OfficeDeps, Map<string | null, Kept>>()

/** The officer's own work other than cases. Null for a program with a token, which needs no menu, until it opens an overview. */
export async function recallWork(
  act: Act,
  deps: OfficeDeps,
  { url, headers }: FastifyRequest,
): Promise<OpenWork[] | null> {
  const { petugas_id } = act.actor
  const [path = ''] = url.split('?')
  const listsAll = listsAllWork(url)
  const sources = listsAll ? deps.work : deps.work.filter((work) => !isOpportunity(work))
  const byOfficer = kept.get(deps) ?? new Map<string | null, Kept>()
  const session = sessionOf(act)
  const at = act.now.getTime()
  const last = byOfficer.get(petugas_id)
  if (last?.session !== session) {
    if (headers.authorization && !OVERVIEWS.includes(path)) return null
  } else if (!listsAll && at - last.at < KEPT_MS) {
    const here = sources.filter((work) => work.href === path)
    const fresh = await readOwn(act, here)
    last.open = [...last.open.filter(({ work }) => !here.includes(work)), ...fresh]
    return last.open
  }
  const open = await readOwn(act, sources)
  if (sumBy([...byOfficer.values()], ({ size }) => size) >= MOST_ITEMS) byOfficer.clear()
  const size = 1 + sumBy(open, ({ items }) => items.length)
  kept.set(deps, byOfficer.set(petugas_id, { session, at, open, size }))
  return open
}

export function listsAllWork(url: string): boolean {
  const [path = '', search] = url.split('?')
  return OVERVIEWS.includes(path) && !new URLSearchParams(search).has('jenis')
}

/** What was kept holds only while this stays the same. */
export function sessionOf({ actor, luar, now }: Act): string {
  return [actor.peran, actor.tugas, luar, dateOf(now)].join(' ')
}

async function readOwn(act: Act, sources: readonly Work[]): Promise<OpenWork[]> {
  return placeWork(act, await readWork(act, sources, 'owner'))
}

/** A form may end some work, unless it is a search, or a step of a case that no item belongs to. */
export function forgetWorkOnForms(scope: FastifyInstance, deps: OfficeDeps): void {
  scope.addHook('onResponse', async ({ method, url, actor }, { statusCode }) => {
    const last = actor && kept.get(deps)?.get(actor.petugas_id)
    if (!last || method !== 'POST' || statusCode >= 400) return
    const hasItem = last.open.some(({ items }) =>
      items.some(({ perkara_id }) => perkara_id && url.includes(perkara_id)),
    )
    if (hasItem || !/^\/petugas\/(cari|kasus)\b/.test(url)) last.at = 0
  })
}
