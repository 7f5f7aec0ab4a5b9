import { sql } from 'kysely'
import type { Tx } from '../transaction.ts'

/** Waits for a running fill of the regency's derived rows, and lets none begin until the commit. */
export async function lockDerived(tx: Tx, kode_kabkota: string): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtext(${keyOf(kode_kabkota)}))`.execute(tx)
}

/** The same without waiting. False: somebody else has the lock. */
export async function tryLockDerived(tx: Tx, kode_kabkota: string): Promise<boolean> {
  const { rows } = await sql<{ isFree: boolean }>`
    select pg_try_advisory_xact_lock(hashtext(${keyOf(kode_kabkota)})) as "isFree"`.execute(tx)
  return rows[0]?.isFree === true
}

function keyOf(kode_kabkota: string): string {
  return `ringkas ${kode_kabkota}`
}
