import { sql } from 'kysely'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { enqueueImpor } from '../impor-jobs.ts'
import { findImpor, isChecked, lockImpor } from '../store/impor-store.ts'
import { aboutImpor } from './about-impor.ts'

/** The sender has seen where a file of proposals differs from the register. Problems: impor.tidak_ada, impor.belum_diperiksa, impor.ditarik. */
export const confirmImpor = defineOfficeAct('impor', 'confirmImpor', {
  correction: { by: 'takeBackImpor' },
  oleh: ['operator_desa', 'verifikator', 'pusdatin'],
  isFromRow: true,
  about: aboutImpor(true),
  fields: { impor_id: Uuid },
  async run(act, { impor_id }) {
    const impor = await findImpor(act, impor_id)
    if (impor?.tujuan !== 'usulan') throw new Problem('impor.tidak_ada')
    const { tahap } = await lockImpor(act, impor)
    if (tahap === 'ditarik') throw new Problem('impor.ditarik')
    if (!isChecked({ tahap })) throw new Problem('impor.belum_diperiksa')
    if (tahap !== 'ditinjau') return
    const { kode_kabkota } = impor
    await sql`update impor set tahap = 'disimpan' where impor_id = ${impor_id} and kode_kabkota = ${kode_kabkota}`.execute(
      act.tx,
    )
    await recordAudit(act, {
      jenis: 'impor.confirm_impor',
      kode_kabkota,
      subject_id: null,
      isi: { impor_id },
    })
    await enqueueImpor(act, impor)
  },
})
