import { sql } from 'kysely'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { enqueueImpor } from '../impor-jobs.ts'
import { findImpor, findSpent, lockImpor } from '../store/impor-store.ts'
import { isRunning, listTarik } from '../take-back/tarik-store.ts'
import { requireSecond } from '../../../core/perkara/approval/approval.ts'
import { aboutImpor } from '../compare/about-impor.ts'

/**
 * An officer who has seen the findings lets the people of an existing register, or their welfare tenths, be stored. When the
 * file also says who is on the ministry's list, this must be another officer than the one who sent it. Problems:
 * impor.tidak_ada, impor.belum_diperiksa, impor.ditarik, impor.sedang_ditarik, perkara.orang_sama.
 */
export const approveImpor = defineOfficeAct('impor', 'approveImpor', {
  correction: { by: 'takeBackRegister' },
  oleh: ['admin_kabkota', 'pusdatin'],
  about: aboutImpor(true),
  fields: { impor_id: Uuid },
  async run(act, { impor_id }) {
    const impor = await findImpor(act, impor_id)
    if (!impor || impor.tujuan === 'usulan') throw new Problem('impor.tidak_ada')
    const { tahap } = await lockImpor(act, impor)
    if (tahap === 'disimpan' || tahap === 'selesai') return
    if (tahap === 'ditarik' || (impor.tujuan === 'register' && (await findSpent(act, impor))))
      throw new Problem('impor.ditarik')
    if (tahap !== 'ditinjau') throw new Problem('impor.belum_diperiksa')
    if ((await listTarik(act, impor.kode_kabkota)).some(isRunning)) throw new Problem('impor.sedang_ditarik')
    const { petugas_id } = act.actor
    const { terdaftar_sejak, kode_kabkota } = impor
    if (terdaftar_sejak !== null) requireSecond(act, impor.petugas_id)
    // the officer's own signature: the import can't name anybody else
    const signed = { impor_id, petugas_id, waktu: act.now, kode_kabkota }
    await insertRows(act.tx, 'impor_setuju', [signed], sql`do nothing`)
    if (act.actor.peran === 'pusdatin' && impor.peran === 'pusdatin' && petugas_id !== impor.petugas_id) {
      const both = { impor_id, pengirim_id: impor.petugas_id, penyetuju_id: petugas_id }
      await insertRows(act.tx, 'impor_berdua', [both], sql`do nothing`)
    }
    await sql`update impor set tahap = 'disimpan', disetujui_oleh = ${petugas_id}, berjejak = true
      where impor_id = ${impor_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
    await recordAudit(act, {
      ...{ jenis: 'impor.approve_impor', kode_kabkota, subject_id: null },
      isi: { impor_id, tujuan: impor.tujuan, asal: impor.asal, terdaftar_sejak },
    })
    await enqueueImpor(act, impor)
  },
})
