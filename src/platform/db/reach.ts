import { sql } from 'kysely'
import { narrowScopes } from './citus.ts'
import { findReach, hasOutage, inReach, isInReach, WorkerDown } from './outage.ts'
import type { Tx } from './transaction.ts'

const kept = new WeakSet<Tx>()

/**
 * During an outage, the rest of this transaction takes the lost regencies for empty. It fails if one of them is `needed`.
 * Whatever follows somebody into another regency must then ask `isCutOff`.
 */
export function keepToReach(tx: Tx, needed: readonly string[] = []): void {
  if (needed.some((kode) => !isInReach(tx, kode))) throw new WorkerDown()
  const reachable = findReach(tx)
  if (!reachable || kept.has(tx)) return
  kept.add(tx)
  narrowScopes(tx, reachable)
}

export function isKeptToReach(tx: Tx): boolean {
  return kept.has(tx)
}

/** Whether this transaction goes on without a regency. In any other, asking that regency fails. */
export function isCutOff(tx: Tx, kode_kabkota: string): boolean {
  return kept.has(tx) && !isInReach(tx, kode_kabkota)
}

/** Fails if the session has a lost regency in one of these regions. '' is the nation. */
export async function requireRegions(tx: Tx, regions: readonly string[]): Promise<void> {
  if (!hasOutage(tx)) return
  const { rows } = await sql`
    select kode from wilayah
    where tingkat = 2 and kode ^@ any (${regions.map((kode) => kode.slice(0, 4))}::text[])
      and dalam_lingkup(kode, null) and not (${inReach(tx, 'kode')}) limit 1`.execute(tx)
  if (rows.length > 0) throw new WorkerDown()
}
