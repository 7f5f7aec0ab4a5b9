// There are no triggers, so the stores note on the transaction whose derived rows they outdate. write-marks.ts stores it.
import { type RawBuilder, sql } from 'kysely'
import type { Tx } from '../transaction.ts'
import { SOURCES, type SourceTable } from './sources.ts'

/** What a transaction has outdated in one regency. */
export interface Stale {
  isWhole: boolean
  /** People and families. */
  ids: Set<string>
  /** Notes that were confirmed. */
  catatanIds: Set<string>
  /** People whose rows go before the commit, if they are sealed then. */
  hidden: Set<string>
}

/** More ids are bulk work, which marks the regency. */
export const MOST_IDS = 1_000

const noted = new WeakMap<Tx, Map<string, Stale>>()

/** By regency. */
export function listStale(tx: Tx): ReadonlyMap<string, Stale> {
  return noted.get(tx) ?? new Map()
}

function staleIn(tx: Tx, kode_kabkota: string): Stale {
  const known = noted.get(tx)?.get(kode_kabkota)
  if (known) return known
  const stale: Stale = { isWhole: false, ids: new Set(), catatanIds: new Set(), hidden: new Set() }
  noted.set(tx, (noted.get(tx) ?? new Map<string, Stale>()).set(kode_kabkota, stale))
  return stale
}

/** Something about these people or families has changed. Bulk writers give an id as its 16 bytes. */
export function noteStale(tx: Tx, kode_kabkota: string, ids: Iterable<unknown>): void {
  const stale = staleIn(tx, kode_kabkota)
  for (const id of ids) {
    if (stale.isWhole) return
    if (typeof id === 'string') stale.ids.add(id)
    else if (Buffer.isBuffer(id)) stale.ids.add(id.toString('hex'))
    stale.isWhole = stale.ids.size > MOST_IDS
  }
}

export function noteStaleRegency(tx: Tx, kode_kabkota: string): void {
  staleIn(tx, kode_kabkota).isWhole = true
}

/** This person may now be sealed or erased. */
export function noteHidden(tx: Tx, kode_kabkota: string, individu_id: string): void {
  staleIn(tx, kode_kabkota).hidden.add(individu_id)
  noteStale(tx, kode_kabkota, [individu_id])
}

/** Notes what these written rows outdate. insertRows() calls it for every table. */
export function noteStaleRows(tx: Tx, table: string, rows: readonly object[]): void {
  const outdates = SOURCES[table]?.outdates ?? 'nothing'
  if (outdates === 'nothing') return
  for (const row of rows) {
    const cellOf = (name: string): unknown => Reflect.get(row, name)
    const kode_kabkota = String(cellOf('kode_kabkota'))
    if (outdates === 'regency') noteStaleRegency(tx, kode_kabkota)
    else if (outdates !== 'confirms') noteStale(tx, kode_kabkota, outdates.map(cellOf))
    else if (cellOf('diterima')) staleIn(tx, kode_kabkota).catatanIds.add(String(cellOf('catatan_id')))
  }
}

/**
 * Runs an `update` or `delete` that has no `returning`, and notes what its rows outdate. Whoever gives a row to another person or
 * family also notes the earlier one. `alias`: what the statement calls the table.
 */
export async function changeRows(
  tx: Tx,
  table: SourceTable,
  statement: RawBuilder<unknown>,
  alias: string = table,
): Promise<void> {
  const outdates = SOURCES[table]?.outdates
  const names = [...(typeof outdates === 'object' ? outdates : []), 'kode_kabkota']
  const columns = names.map((name) => sql.ref(`${alias}.${name}`))
  const { rows } = await sql<object>`${statement} returning ${sql.join(columns)}`.execute(tx)
  noteStaleRows(tx, table, rows)
}
