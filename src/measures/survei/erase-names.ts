import { sql } from 'kysely'
import { DAY_MS } from '../../platform/lib/duration.ts'
import type { Act } from '../../platform/audit/act.ts'
import { listSurvei } from './published-store.ts'
import { auditSurvei } from './survei-store.ts'

/** Time for the office to visit those who were missed. The interview sheet promises both. */
export const AFTER_PUBLICATION_DAYS = 180
const UNPUBLISHED_DAYS = 730

/** Job: destroys the keys of the families of finished and abandoned surveys. Their answers stay, without any name. */
export async function eraseNames(act: Act): Promise<void> {
  for (const survei of await listSurvei(act, {})) {
    const { survei_id, kode_kabkota, terbit_pada, waktu } = survei
    const days = (act.now.getTime() - (terbit_pada ?? waktu).getTime()) / DAY_MS
    if (days < (terbit_pada ? AFTER_PUBLICATION_DAYS : UNPUBLISHED_DAYS)) continue
    const { numAffectedRows } = await sql`
      delete from keys.subject_key k using survei_cacah c
      where k.subject_id = c.cacah_id and k.kode_kabkota = c.kode_kabkota and k.kode_kabkota = ${kode_kabkota}
        and c.survei_id = ${survei_id}`.execute(act.tx)
    if (numAffectedRows) await auditSurvei(act, 'eraseNames', survei, { kunci: Number(numAffectedRows) })
  }
}
