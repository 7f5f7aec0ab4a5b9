import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../../platform/db/scopes.ts'
import { findRecipients, type Recipient } from '../../payees/find-recipients.ts'

/** As `findRecipients`. A district's payer also finds whom its own lists have named, and who has left the district since. */
export async function findWithDeparted(
  act: Act,
  named: readonly string[],
  mitra_id: string | null,
): Promise<ReadonlyMap<string, readonly Recipient[]>> {
  const found = await findRecipients(act, named, mitra_id)
  const unknown =
    mitra_id === null || act.actor.desa === '' ? [] : named.filter((name) => !found.get(name)?.length)
  if (unknown.length === 0) return found
  const elsewhere = await withScope(act, SCOPE.listedPayees, () => findRecipients(act, unknown, mitra_id))
  const ids = [...elsewhere.values()].flat().flatMap((one) => idOf(one) ?? [])
  const { rows } = await sql<{ id: string }>`
    select unnest(array[keluarga_id, individu_id]) as id from hak
    where (keluarga_id = any (${ids}::uuid[]) or individu_id = any (${ids}::uuid[]))
      and berjalan and kode_desa ^@ any (${act.actor.tugas}::text[])`.execute(act.tx)
  const listed = new Set<string | undefined>(rows.map(({ id }) => id))
  return new Map([...found, ...[...elsewhere].filter(([, [first]]) => first && listed.has(idOf(first)))])
}

/** A reference to a family names no person. */
function idOf({ individu_id, families }: Recipient): string | undefined {
  return individu_id ?? families[0]?.keluarga_id
}
