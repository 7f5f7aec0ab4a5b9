import { sql } from 'kysely'
import { DAY_MS, WIB_MS } from '../lib/duration.ts'
import type { Database } from '../db/pool.ts'
import { type Actor, runTx } from '../db/transaction.ts'

/** Cache per database: days of duty that this process has recorded, by officer, role, regions and day. */
const noted = new WeakMap<Database, Set<string>>()
const MOST = 10_000

export function notedDuty(db: Database): ReadonlySet<string> {
  return dutyOf(db)
}

function dutyOf(db: Database): Set<string> {
  const known = noted.get(db) ?? new Set()
  noted.set(db, known)
  return known
}

export function dutyKey({ petugas_id, peran, tugas }: Actor, kode_kabkota: string, now: Date): string {
  return `${petugas_id} ${peran} ${tugas.join()} ${kode_kabkota} ${Math.floor((now.getTime() + WIB_MS) / DAY_MS)}`
}

/**
 * Records that the officer is on duty today, in its own transaction, so that the officer's rows can refer to it
 * (bertugas(), migrations/0005-petugas.sql). Returns false when the officer does not have the role in this regency
 * today.
 */
export async function noteDuty(
  db: Database,
  actor: Actor,
  { kode_kabkota, now }: { kode_kabkota: string; now: Date },
): Promise<boolean> {
  const holds = await runTx(db, actor, async (tx) => {
    const { rows } = await sql<{ holds: boolean }>`select bertugas(${kode_kabkota}) as holds`.execute(tx)
    return rows[0]?.holds === true
  })
  const known = dutyOf(db)
  if (known.size >= MOST) known.clear()
  if (holds) known.add(dutyKey(actor, kode_kabkota, now))
  return holds
}
