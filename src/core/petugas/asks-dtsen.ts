import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'

/** Do this regency's visits ask the questions that only DTSEN needs? They do until its office says no. */
export async function asksDtsen({ tx }: Pick<Act, 'tx'>, kode_kabkota: string): Promise<boolean> {
  const { rows } = await sql<{ tanya_dtsen: boolean }>`
    select tanya_dtsen from kantor where kode_kabkota = ${kode_kabkota} and kode_desa is null
    order by waktu desc, kantor_id desc limit 1`.execute(tx)
  return rows[0]?.tanya_dtsen ?? true
}
