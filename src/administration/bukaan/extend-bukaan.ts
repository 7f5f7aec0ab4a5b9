import { sql } from 'kysely'
import { Type } from 'typebox'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { hourOf } from '../../platform/audit/opening-budget.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'

const MOST_REASONS = 3

/**
 * Lets an officer look up more people within this hour, for a reason that the data protection officer reads. Problems:
 * bukaan.belum_habis, bukaan.tunggu (after three reasons).
 */
export const extendBukaan = defineOfficeAct('bukaan', 'extendBukaan', {
  correction: { final: 'berakhir_sendiri' },
  oleh: ['operator_desa', 'petugas_lapangan', 'verifikator', 'kepala_opd', 'pusdatin'],
  fields: { sebab_bukaan: Type.Enum(['pelayanan', 'bencana', 'pemeriksaan']) },
  async run(act, { sebab_bukaan }) {
    const { bukaan_id, kode_kabkota } = hourOf(act)
    const { rows } = await sql<{ izin: number; isFull: boolean }>`
      select izin, penuh_pada is not null as "isFull" from bukaan
      where bukaan_id = ${bukaan_id} and kode_kabkota = ${kode_kabkota} for update`.execute(act.tx)
    const [hour] = rows
    if (!hour?.isFull) throw new Problem('bukaan.belum_habis')
    if (hour.izin === MOST_REASONS) throw new Problem('bukaan.tunggu')
    await sql`update bukaan set izin = izin + 1, sebab = ${sebab_bukaan}
      where bukaan_id = ${bukaan_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
    const isi = { bukaan_id, sebab: sebab_bukaan }
    await recordAudit(act, { jenis: 'bukaan.extend_bukaan', kode_kabkota, subject_id: null, isi })
  },
})
