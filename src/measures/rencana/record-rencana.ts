import { sql } from 'kysely'
import { requireTugas } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { RencanaInput } from './inputs.ts'
import { PLANNERS, Sarana } from './laporan.ts'
import { regencyOf } from './laporan-store.ts'
import { recordLaporan } from './record-laporan.ts'

/** Replaces all that the office has changed in its plan. */
export const recordRencana = defineOfficeAct('rencana', 'recordRencana', {
  correction: 'again',
  oleh: PLANNERS,
  fields: RencanaInput.properties,
  async run(act, { peristiwa_id: rencana_id, ...isi }) {
    const kode_kabkota = regencyOf(act)
    const { petugas_id, peran } = act.actor
    const { rows } = await sql`
      insert into rencana (rencana_id, isi, petugas_id, peran, tugas, kode_kabkota)
      values (${rencana_id}, ${JSON.stringify(isi)}, ${petugas_id}, ${peran}, ${requireTugas(act, kode_kabkota)},
        ${kode_kabkota})
      on conflict do nothing returning rencana_id`.execute(act.tx)
    if (rows.length > 0)
      await recordAudit(act, { jenis: 'rencana.record', kode_kabkota, subject_id: null, isi: { rencana_id } })
  },
})

/** Replaces a year's budget, spending, officers and devices. The board reads them too. */
export const recordSarana = defineOfficeAct('rencana', 'recordSarana', {
  correction: 'again',
  oleh: PLANNERS,
  fields: Sarana.properties,
  run: (act, { peristiwa_id, ...isi }) => recordLaporan(act, peristiwa_id, { hal: 'sarana', isi }),
})
