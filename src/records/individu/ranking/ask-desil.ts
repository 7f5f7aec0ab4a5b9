import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'

/** Records that the office has asked the ministry for all missing deciles. That ends the task until next month. */
export const askDesil = defineOfficeAct('desil', 'askDesil', {
  correction: { final: 'tugas' },
  oleh: ['verifikator', 'kepala_opd'],
  pihak: 'kementerian',
  fields: {},
  async run(act) {
    const periode = periodeOf(act.now)
    for (const kode_kabkota of act.actor.kabkota.split(',')) {
      const { numAffectedRows } = await sql`insert into permintaan_desil (periode, kode_kabkota)
        values (${periode}, ${kode_kabkota}) on conflict do nothing`.execute(act.tx)
      if (numAffectedRows)
        await recordAudit(act, { jenis: 'desil.ask_desil', kode_kabkota, subject_id: null, isi: { periode } })
    }
  },
})

/** When the office last asked. Of several regencies the earliest, and null if one has never asked. */
export async function findLastRequest({ tx, actor }: Act): Promise<Date | null> {
  const { rows } = await sql<{ waktu: Date }>`
    select max(waktu) as waktu from permintaan_desil where ${inRegency(tx)} group by kode_kabkota order by 1`.execute(
    tx,
  )
  return rows.length < actor.kabkota.split(',').length ? null : (rows[0]?.waktu ?? null)
}
