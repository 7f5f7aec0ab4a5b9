import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import type { NewDesil, NewHunian } from '../keluarga/keluarga.ts'
import { markDwellings } from '../ubahan/mark-changes.ts'
import { markDeciles } from '../ubahan/uploads.ts'

/** Stores the first version of dwellings; later versions are written by `recordHunian262`. Writes no audit entry. */
export async function createHunianBulk(act: Act, rows: readonly NewHunian[]): Promise<void> {
  await insertHunian(
    act,
    rows.map((row) => ({ ...row, versi: 1, created_at: act.now })),
  )
}

/** The only way to store versions of dwellings. */
export async function insertHunian(
  act: Act,
  rows: readonly { keluarga_id: string; versi: number; kode_kabkota: string }[],
): Promise<void> {
  await markDwellings(act, rows)
  await insertRows(act.tx, 'hunian', rows)
}

/** Stores welfare tenths from outside. An existing version is not changed. Writes no audit entry. */
export async function recordDesilBulk(act: Act, rows: readonly NewDesil[]): Promise<number> {
  return insertDeciles(act, await markDeciles(act, rows))
}

/** Stores what `markDeciles` has returned. */
export function insertDeciles(act: Act, marked: readonly NewDesil[]): Promise<number> {
  return insertRows(
    act.tx,
    'desil',
    marked.map((row) => ({ ...row, desil_sampai: row.desil_sampai ?? null })),
    sql`do nothing`,
  )
}
