import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'

const TODAY: RawBuilder<string> = sql`(jam() at time zone 'Asia/Jakarta')::date`

/** The absences that count and are not over, as a subquery. An officer has at most one. */
export const PLANNED: RawBuilder<unknown> = sql`(select c.* from cuti c where c.sampai >= ${TODAY}
  and not exists (select from cuti n where n.petugas_id = c.petugas_id and n.urutan > c.urutan))`

const AWAY: RawBuilder<unknown> = sql`(select c.* from ${PLANNED} c where c.mulai <= ${TODAY})`

/** SQL condition: this officer is away today. False for null. */
export function isAwaySql(petugasId: RawBuilder<unknown>): RawBuilder<boolean> {
  return sql`coalesce(${petugasId} in (select c.petugas_id from ${AWAY} c), false)`
}

/** Who is away today, in any region, and their last day (YYYY-MM-DD). */
export async function findAbsences({
  tx,
}: Pick<Act, 'tx'>): Promise<{ petugas_id: string; sampai: string }[]> {
  const { rows } = await sql<{ petugas_id: string; sampai: string }>`
    select c.petugas_id, c.sampai from ${AWAY} c order by c.sampai, c.petugas_id`.execute(tx)
  return rows
}
