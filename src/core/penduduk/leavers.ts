import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { NikClaim } from './nik-store.ts'

/** The id that a record, or `keluarga`, gets in the regency to which it moves. */
export function arrivedIdOf(pindah_id: string, id: string): string {
  return uuidFrom('pindah', pindah_id, id)
}

/**
 * For a village office and a public form: leaves out the claims of those who have moved away from that village. A protected
 * person's NIK counts as free there. If theirs did not, the village could tell who hides among those who are gone.
 * `claimants`: the records that ask for these NIKs; a form's village is theirs.
 */
export async function withoutLeavers(
  act: Pick<Act, 'tx' | 'actor'>,
  claims: readonly NikClaim[],
  claimants: readonly string[] = [],
): Promise<readonly NikClaim[]> {
  const { tx, actor } = act
  if (!NEIGHBOURS.includes(actor.peran) && actor.peran !== 'pembuat') return claims
  const regencies = actor.kabkota.split(',')
  if (claims.every(({ kode_kabkota }) => regencies.includes(kode_kabkota))) return claims
  const own = await sql<{ kode_desa: string }>`
    select kode_desa from individu where individu_id = any (${claimants}::uuid[]) and ${inRegency(tx)}`.execute(
    tx,
  )
  const villages = [...actor.tugas, ...own.rows.map(({ kode_desa }) => kode_desa)]
  const { rows } = await withScope(act, SCOPE.protected, () =>
    sql<{ pindah_id: string; individu_id: string }>`select pindah_id, individu_id from individu
      where kode_desa = any (${villages}::text[]) and pindah_id is not null and ${inRegency(tx)}`.execute(tx),
  )
  const gone = new Set(rows.map(({ pindah_id, individu_id }) => arrivedIdOf(pindah_id, individu_id)))
  return claims.filter(({ individu_id }) => !gone.has(individu_id))
}
