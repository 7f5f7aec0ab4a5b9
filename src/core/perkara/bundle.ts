import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { phrase } from '../../platform/lib/language.ts'

// A bundle is the cases of one kind and one family that stand at the same step. It is derived, never stored.

/**
 * The id by which a case is grouped: the family that its person belongs to today, or else the case's own id. A case on the
 * special path, or of a sealed person, always stands alone, so that no family's row hints at it. `p` is a row of `perkara`.
 */
export function familyOfCaseSql(tx: Act['tx'], p = 'p'): RawBuilder<string> {
  const column = (name: string) => sql.ref(`${p}.${name}`)
  return sql<string>`coalesce((select ba.keluarga_id from anggota_keluarga ba
    join individu bi on bi.individu_id = ba.individu_id and bi.kode_kabkota = ba.kode_kabkota
    where ba.individu_id = ${column('individu_id')} and ba.kode_kabkota = ${column('kode_kabkota')}
      and ba.sampai is null and bi.protection_level = 'biasa' and ${column('jalur')} not like '%khusus'
      and ${inRegency(tx, 'ba')} and ${inRegency(tx, 'bi')}), ${column('perkara_id')})`
}

/** The grouping id of each of these cases that the session may see. */
export async function findFamilyOfCases(
  act: Act,
  perkara_ids: readonly string[],
): Promise<Map<string, string>> {
  if (perkara_ids.length === 0) return new Map()
  const { rows } = await sql<{ perkara_id: string; family: string }>`
    select p.perkara_id, ${familyOfCaseSql(act.tx)} as family from perkara p
    where p.perkara_id = any (${perkara_ids}::uuid[]) and ${inRegency(act.tx, 'p')}`.execute(act.tx)
  return new Map(rows.map(({ perkara_id, family }) => [perkara_id, family]))
}

/** "41 keluarga (123 orang)", in the language of the page. */
export function formatFamilies(keluarga: number | string, orang: number | string): string {
  return phrase('{keluarga} keluarga ({orang} orang)', { keluarga, orang })
}
