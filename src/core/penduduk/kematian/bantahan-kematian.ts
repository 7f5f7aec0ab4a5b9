import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'

// "I am alive" is a request to correct a flag (src/records/perubahan). While one that followed a report of the death is open, the
// death does not take effect, and one that has taken effect ends nothing more.

/** Those requests `q`, open or not. */
const REQUESTS = sql`perkara q
  join perubahan qu on qu.perkara_id = q.perkara_id and qu.kode_kabkota = q.kode_kabkota
  join kematian_keterangan qk on qk.individu_id = q.individu_id and qk.kode_kabkota = q.kode_kabkota
  where q.jenis = 'perubahan' and qu.kolom = 'ditandai'
    and qk.arah = 'meninggal' and qk.waktu <= q.created_at`
const OPEN = sql`${REQUESTS} and q.tenggat is not null`

/** A condition on a row with `individu_id`, for a session that sees every case: the person disputes their death. */
export function isDisputedSql(table: string): RawBuilder<unknown> {
  const row = sql.ref(table)
  return sql`exists (select q.perkara_id from ${OPEN}
    and q.individu_id = ${row}.individu_id and q.kode_kabkota = ${row}.kode_kabkota)`
}

/** The same in any session: the village and the person's other tickets don't see the request. */
export async function isDisputed({ tx }: Pick<Act, 'tx'>, individu_id: string | null): Promise<boolean> {
  if (individu_id === null) return false
  const { rows } = await withScope({ tx }, SCOPE.allCases, () =>
    sql`select q.perkara_id from ${OPEN} and q.individu_id = ${individu_id} and ${inRegency(tx, 'q')} limit 1`.execute(
      tx,
    ),
  )
  return rows.length > 0
}

/** Everybody in a regency who disputes their death. */
export async function findDisputed({ tx }: Pick<Act, 'tx'>, kode_kabkota: string): Promise<string[]> {
  const { rows } = await withScope({ tx }, SCOPE.allCases, () =>
    sql<{
      individu_id: string
    }>`select distinct q.individu_id from ${OPEN} and q.kode_kabkota = ${kode_kabkota}`.execute(tx),
  )
  return rows.map(({ individu_id }) => individu_id)
}

/** Those of these people who have said themselves that they live, and were not refused. */
export async function findSelfDeclared(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  individuIds: readonly string[],
): Promise<Set<string>> {
  const { rows } = await withScope({ tx }, SCOPE.allCases, () =>
    sql<{ individu_id: string }>`select q.individu_id from ${REQUESTS} and q.kode_kabkota = ${kode_kabkota}
      and q.individu_id = any (${individuIds}::uuid[]) and q.status not in ('ditolak', 'ditarik')`.execute(
      tx,
    ),
  )
  return new Set(rows.map(({ individu_id }) => individu_id))
}
