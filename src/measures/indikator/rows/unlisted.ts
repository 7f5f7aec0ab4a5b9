import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { listByUnit } from '../../bnba/programs.ts'
import { unlistedIn } from '../village-tree.ts'
import { type Month, within } from './month.ts'

/**
 * SQL for the village in which a row with `program`, `kode_desa`, `individu_id` and `keluarga_id` is counted. Whom a village cannot list
 * counts only for the regency: 20 published beside its own 19 would tell that somebody is sealed, and has not moved.
 */
export async function findVillageSql({ tx }: Act, month: Month): Promise<RawBuilder<unknown>> {
  const { rows } = await sql<{ id: string }>`
    select individu_id as id from individu i where ${within(month, 'i')} and (protection_level <> 'biasa' or status_hidup = 'pindah')
    union all
    select keluarga_id from keluarga k where ${within(month, 'k')} and segel > 0`.execute(tx)
  if (rows.length === 0) return sql`kode_desa`
  // in a `group by` an array would be searched one by one; an object's keys are sorted
  const ids = JSON.stringify(Object.fromEntries(rows.map(({ id }) => [id, null])))
  const isPersonal = sql`keluarga_id is null or program = any (${['DTKS', ...listByUnit('individu')]}::text[])`
  return sql`case when ${ids}::jsonb ? (case when ${isPersonal} then individu_id else keluarga_id end)::text
    then ${unlistedIn(month.kode_kabkota)}::text else kode_desa end`
}
