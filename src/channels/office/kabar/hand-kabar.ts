import { sql } from 'kysely'
import { Type } from 'typebox'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { recordDiberitahu } from '../../../benefits/kelayakan/record-told.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { MOST_LETTERS, waitsFor } from './surat.ts'

/**
 * An officer records which of their letters were handed over; the time for an answer or an appeal starts then. Each
 * person can read who recorded it. Letters recorded earlier don't change.
 */
export const handKabar = defineOfficeAct('kabar', 'handKabar', {
  correction: { final: 'sampai' },
  oleh: ['operator_desa', 'petugas_lapangan', 'verifikator', 'kepala_opd'],
  fields: { kabar_id: Type.Array(Uuid, { minItems: 1, maxItems: MOST_LETTERS }) },
  hands: Type.Object({ diserahkan: Type.Integer() }),
  async run(act, { kabar_id }) {
    const { rows } = await sql<{
      kabar_id: string
      individu_id: string
      perkara_id: string | null
      kode_kabkota: string
    }>`
      update kabar k set status = 'sampai', sampai_pada = ${act.now} from individu i
      where k.kabar_id = any (${kabar_id}::uuid[]) and i.individu_id = k.individu_id and i.kode_kabkota = k.kode_kabkota
        and ${waitsFor(act)}
      returning k.kabar_id, k.individu_id, k.perkara_id, k.kode_kabkota`.execute(act.tx)
    await recordAuditBulk(
      act,
      rows.map(({ individu_id: subject_id, ...row }) => ({
        ...{ jenis: 'kabar.hand_kabar', kode_kabkota: row.kode_kabkota, subject_id },
        ...{ perkara_id: row.perkara_id, isi: { kabar_id: row.kabar_id } },
      })),
    )
    await recordDiberitahu(
      act,
      rows.flatMap((row) => row.perkara_id ?? []),
    )
    return { diserahkan: rows.length }
  },
})
