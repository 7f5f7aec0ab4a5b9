import { sql } from 'kysely'
import type { TProperties } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { erasureOf } from './fields.ts'
import { STORED_NAME } from '../table/read-table.ts'
import { ownKabkota } from './approval/usul-store.ts'

/** Records that an act has taken the uploads that its input names, so that they no longer expire. */
export async function claimFiles(
  act: Act,
  fields: TProperties,
  input: { peristiwa_id: string },
): Promise<void> {
  const { peristiwa_id } = input
  const { petugas_id } = act.actor
  const rows = Object.entries(input).flatMap(([field, nama]) => {
    const aturan = erasureOf(fields[field])
    if (aturan === undefined || aturan === 'expires' || !STORED_NAME.test(nama)) return []
    return [{ nama, peristiwa_id, aturan, petugas_id, kode_kabkota: ownKabkota(act) }]
  })
  if (rows.length > 0) await insertRows(act.tx, 'berkas_dipakai', rows, sql`do nothing`)
}
