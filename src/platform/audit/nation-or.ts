import { type RawBuilder, sql } from 'kysely'
import { inReach, isInReach } from '../db/outage.ts'
import type { Act } from './act.ts'
import { NASIONAL } from './entry.ts'

/**
 * Where a national entry is logged. While the nation's Citus worker is down, that is a regency which overlaps one of
 * `places`, a query of region codes, so that keys can still be revoked.
 */
export async function nationOr({ tx }: Act, places: RawBuilder<unknown>): Promise<string> {
  if (isInReach(tx, NASIONAL)) return NASIONAL
  const { rows } = await sql<{ kode: string | null }>`
    select min(w.kode) as kode from wilayah w join (${places}) p (kode) on starts_with(w.kode, left(p.kode, 4))
    where w.tingkat = 2 and ${inReach(tx, 'w.kode')}`.execute(tx)
  return rows[0]?.kode ?? NASIONAL
}
