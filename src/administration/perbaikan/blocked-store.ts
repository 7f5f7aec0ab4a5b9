// Searching a large backlog takes a second, so a job stores whom it has found. That only chooses whom a page checks.
import { sql } from 'kysely'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { uuidArray } from '../../platform/db/statements/by-ids.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { findPopulatedKabkota } from '../../core/penduduk/populated-kabkota.ts'
import { KEPT_MS, LARGE_BACKLOG } from '../../core/work/backlog.ts'
import { MOST_COUNTED } from '../../core/work/capped-count.ts'
import { byDue } from '../../core/work/read-work.ts'
import { IS_UNREFERRED, LACKS_NIK } from '../../records/padan/public.ts'
import { type BlockedPerson, findBlocked, searchBlocked } from './find-blocked.ts'

export const BLOCKED_JOB = 'perbaikan.terhalang'

/** After the job has missed two runs, pages search by themselves. */
const TRUSTED_MS = 3 * KEPT_MS
/** Of a batch only so many are checked in full. The first of them gives it its deadline. */
const FRONT = 20

export interface Backlog {
  people: BlockedPerson[]
  /** How many more need a referral, counted up to `MOST_COUNTED`. */
  others: number
}

type Stored = Record<'impor' | 'lainnya', string[]>

/** `findBlocked` for a page. In a large backlog, somebody new appears with the job's next run. */
export async function readBacklog(act: Act, kode_kabkota: string): Promise<Backlog> {
  const stored = act.actor.desa === '' ? await findStored(act, kode_kabkota) : undefined
  if (!stored) return { people: await findBlocked(act, kode_kabkota), others: 0 }
  const { impor, lainnya } = stored
  if (impor.length > FRONT) {
    const front = impor.slice(0, FRONT)
    const people = await findBlocked(act, kode_kabkota, [...lainnya, ...front])
    const waiting = people.filter((one) => one.needsReferral && front.includes(one.individu_id))
    // one alone would be shown as a single task
    if (waiting.length > 1)
      return { people, others: await countUnreferred(act, kode_kabkota, impor.slice(FRONT)) }
  }
  return { people: await findBlocked(act, kode_kabkota, [...lainnya, ...impor]), others: 0 }
}

async function findStored(act: Act, kode_kabkota: string): Promise<Stored | undefined> {
  const query = sql<Stored & { waktu: Date }>`
    select waktu, impor, lainnya from terhalang where kode_kabkota = ${kode_kabkota}`
  const [row] = (await withScope(act, SCOPE.blockedAid, () => query.execute(act.tx))).rows
  return row && Math.abs(act.now.getTime() - row.waktu.getTime()) < TRUSTED_MS ? row : undefined
}

async function countUnreferred({ tx }: Act, kode_kabkota: string, ids: readonly string[]): Promise<number> {
  const { rows } = await sql`select i.individu_id from individu i
    where i.individu_id = any (${uuidArray(ids)}) and i.kode_kabkota = ${kode_kabkota} and ${IS_UNREFERRED}
    limit ${sql.lit(MOST_COUNTED)}`.execute(tx)
  return rows.length
}

/** Searches a regency; without one, starts a job for each that has a large backlog. */
export function storeBlocked(deps: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  const { kode_kabkota } = Object(isi)
  if (typeof kode_kabkota !== 'string') return runAct(deps, sistem, enqueueLarge)
  return runAct(deps, { ...sistem, kabkota: kode_kabkota }, (act) => storeRegency(act, kode_kabkota))
}

async function enqueueLarge(act: Act): Promise<void> {
  const { tx } = act
  for (const kode_kabkota of await findPopulatedKabkota(act)) {
    const { rows } = await sql`select i.individu_id from individu i
      where i.kode_kabkota = ${kode_kabkota} and ${LACKS_NIK} offset ${sql.lit(LARGE_BACKLOG)} limit 1`.execute(
      tx,
    )
    if (rows.length > 0) await enqueue(tx, { nama: BLOCKED_JOB, isi: { kode_kabkota }, key: kode_kabkota })
    else await sql`delete from terhalang where kode_kabkota = ${kode_kabkota}`.execute(tx)
  }
}

async function storeRegency(act: Act, kode_kabkota: string): Promise<void> {
  const { people, matters } = await searchBlocked(act, kode_kabkota)
  const batch = people.filter((one) => one.needsReferral && one.isImported).toSorted(byDue)
  const impor = new Set(batch.map((one) => one.individu_id))
  // Who stands for a family depends on the reader, so all its members are kept. In the batch the next search replaces her.
  const lainnya = matters.filter((members) => !members.some((id) => impor.has(id))).flat()
  await sql`
    insert into terhalang (waktu, impor, lainnya, kode_kabkota)
    values (${act.now}, ${uuidArray(impor)}, ${uuidArray(lainnya)}, ${kode_kabkota})
    on conflict (kode_kabkota) do update
    set waktu = excluded.waktu, impor = excluded.impor, lainnya = excluded.lainnya`.execute(act.tx)
}
