import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'

/** First key of the advisory lock; the regency is the second. */
const TURN = 5375

/** A regency's lists are written one after the other. False: it is not this one's turn, and its job comes again. */
export async function lockRegency({ tx }: Act, kode_kabkota: string): Promise<boolean> {
  const { rows } = await sql<{ isFree: boolean }>`
    select pg_try_advisory_xact_lock(${TURN}, ${Number(kode_kabkota)}::int) as "isFree"`.execute(tx)
  return rows[0]?.isFree === true
}

/** Waits for a list that is being written, and lets none be written until the commit. */
export async function holdLists({ tx }: Act, kode_kabkota: string): Promise<void> {
  await sql`select pg_advisory_xact_lock(${TURN}, ${Number(kode_kabkota)}::int)`.execute(tx)
}
