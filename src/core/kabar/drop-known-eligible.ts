import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { isFromOutsiderSql } from './from-outsider.ts'
import type { NewKabar } from './kabar-store.ts'

/**
 * Keeps `usulan.layak` only where a verifier has just judged a proposal that an outsider made. Whoever applied herself can
 * follow her case, and a proposal that returns to this status, as from a dissolved list, is no news.
 */
export async function dropKnownEligible(
  act: Act,
  notices: readonly NewKabar[],
): Promise<readonly NewKabar[]> {
  const eligible = notices.flatMap(({ kode, perkara_id }) => (kode === 'usulan.layak' && perkara_id) || [])
  if (eligible.length === 0) return notices
  const { rows } = await sql<{ perkara_id: string }>`
    select p.perkara_id from perkara p
    join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota and e.urutan = p.urutan
    where p.perkara_id = any (${eligible}::uuid[]) and ${inRegency(act.tx, 'p')} and e.tindakan = 'verifyUsulan'
      and ${isFromOutsiderSql('p')}`.execute(act.tx)
  const untold = new Set(rows.map((row) => row.perkara_id))
  return notices.filter(({ kode, perkara_id }) => kode !== 'usulan.layak' || untold.has(perkara_id ?? ''))
}
