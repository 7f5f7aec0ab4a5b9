import type { FastifyInstance } from 'fastify'
import type { Act } from '../../../platform/audit/act.ts'
import type { OfficeDeps } from './office.ts'
import { type OpenWork, readWork, countItems } from '../../../core/work/read-work.ts'
import type { Work } from '../../../core/work/work.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { INBOX } from '../../../core/perkara/queue/queue-address.ts'
import { MOST_COUNTED } from '../../../core/petugas/home.ts'

// Every page shows the number of waiting things, and counting all sources takes longer than most pages. So the number
// of those that are no cases is kept for some minutes. The home page and a source's own page count again.

const KEPT_MS = 5 * 60_000
const MOST_KEPT = 5_000

interface Kept {
  session: string
  at: number
  open: OpenWork[]
}

const kept = new WeakMap<OfficeDeps, Map<string | null, Kept>>()

/** The officer's own work other than cases, for the page at this path. Null until they have opened the home page or the inbox today. */
export async function recallWork(act: Act, deps: OfficeDeps, path: string): Promise<OpenWork[] | null> {
  const { petugas_id, peran, tugas } = act.actor
  const byOfficer = kept.get(deps) ?? new Map<string | null, Kept>()
  const session = [peran, tugas, act.luar, dateOf(act.now)].join(' ')
  const at = act.now.getTime()
  const last = byOfficer.get(petugas_id)
  if (last?.session !== session) {
    if (path !== '/petugas' && path !== INBOX) return null
  } else if (path !== '/petugas' && at - last.at < KEPT_MS) {
    // a count at its limit costs most, and would stay there
    const full = last.open.filter(({ items }) => countItems(items) >= MOST_COUNTED).map(({ work }) => work)
    const here = deps.work.filter((work) => work.href === path && !full.includes(work))
    const fresh = await readSummed(act, here)
    last.open = [...last.open.filter(({ work }) => !here.includes(work)), ...fresh]
    return last.open
  }
  const open = await readSummed(act, deps.work)
  if (byOfficer.size >= MOST_KEPT) byOfficer.clear()
  kept.set(deps, byOfficer.set(petugas_id, { session, at, open }))
  return open
}

/** The first item of each source stands for all. */
async function readSummed(act: Act, sources: readonly Work[]): Promise<OpenWork[]> {
  return (await readWork(act, sources, 'owner')).map(({ work, items }) => ({
    work,
    items: items.slice(0, 1).map((first) => ({ ...first, jumlah: countItems(items) })),
  }))
}

/** A form may end some work, unless it is a search or a step of a case. */
export function forgetWorkOnForms(scope: FastifyInstance, deps: OfficeDeps): void {
  scope.addHook('onResponse', async ({ method, url, actor }, { statusCode }) => {
    const last = actor && kept.get(deps)?.get(actor.petugas_id)
    if (last && method === 'POST' && statusCode < 400 && !/^\/petugas\/(cari|kasus)\b/.test(url)) last.at = 0
  })
}
