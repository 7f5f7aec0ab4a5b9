import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import type { NewDesil, NewHunian } from './keluarga.ts'

/** Stores the first version of dwellings; later versions are written by `recordHunian262`. Writes no audit entry. */
export async function createHunianBulk(act: Act, rows: readonly NewHunian[]): Promise<void> {
  await insertRows(
    act.tx,
    'hunian',
    rows.map((row) => ({ ...row, versi: 1, created_at: act.now })),
  )
}

/** Stores welfare tenths from outside. An existing version is not changed. Writes no audit entry. */
export async function recordDesilBulk(act: Act, rows: readonly NewDesil[]): Promise<number> {
  return insertRows(
    act.tx,
    'desil',
    rows.map((row) => ({ ...row, desil_sampai: row.desil_sampai ?? null })),
    sql`do nothing`,
  )
}
