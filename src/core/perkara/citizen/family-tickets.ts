import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'

/** Those of these cases whose sender said that they are about a member of his family. */
export async function findSentAsFamily({ tx }: Act, perkaraIds: readonly string[]): Promise<Set<string>> {
  if (perkaraIds.length === 0) return new Set()
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from tiket
    where perkara_id = any (${perkaraIds}::uuid[]) and pengusul = 'keluarga' and ${inRegency(tx)}`.execute(tx)
  return new Set(rows.map(({ perkara_id }) => perkara_id))
}

/** Notes that she lets the companion who filed this case read its result. */
export async function confirmSender({ tx }: Act, perkara_id: string, kode_kabkota: string): Promise<void> {
  await sql`update tiket set boleh_baca = true
    where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota} and pengusul = 'diri'`.execute(tx)
}

/**
 * Gives a neighbour's rights to whoever proposed the person with these records as family, also for the reports that he sent
 * from those pages, and to the companions who filed the cases `accompanied`. Returns the cases. Hidden cases count too, so
 * show nothing of the result.
 */
export function demoteFamilyTickets(
  act: Act,
  records: readonly string[],
  kode_kabkota: string,
  accompanied: readonly string[],
): Promise<string[]> {
  return withScope(act, SCOPE.allCases, async () => {
    const proposals = await sql<{ perkara_id: string }>`
      select perkara_id from perkara
      where individu_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota} and jenis = 'usulan'`.execute(
      act.tx,
    )
    const ids = proposals.rows.map(({ perkara_id }) => perkara_id)
    const { rows } = await sql<{ perkara_id: string }>`
      update tiket set pengusul = 'lain'
      where (perkara_id = any (${ids}::uuid[]) or asal_id = any (${ids}::uuid[])) and kode_kabkota = ${kode_kabkota}
        and (pengusul = 'keluarga' or pengusul = 'diri' and perkara_id = any (${accompanied}::uuid[]))
      returning perkara_id`.execute(act.tx)
    return rows.map(({ perkara_id }) => perkara_id)
  })
}
