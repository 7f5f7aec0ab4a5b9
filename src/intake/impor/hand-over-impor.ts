import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { inForce } from '../../core/petugas/petugas-store.ts'
import { enqueueImpor } from './impor-jobs.ts'
import { findImpor, findOpenImpor, type Impor, isOpen } from './store/impor-store.ts'
import { requirePresent } from '../../core/petugas/absence.ts'
import { isUnconfirmed } from './store/held-files.ts'

/**
 * Who sent a file has left the office before it was stored whole or confirmed: the administrator, or at the ministry any officer, gives it to a colleague, in whose
 * name the rest is stored. What is stored already stays, and nothing is stored twice. Problems: impor.tidak_ada,
 * petugas.pengganti_salah.
 */
export const handOverImpor = defineOfficeAct('impor', 'handOverImpor', {
  correction: 'again',
  oleh: ['admin_kabkota', 'pusdatin'],
  fields: { impor_id: Uuid, penerus_id: Uuid },
  async run(act, { impor_id, penerus_id }) {
    const impor = await findImpor(act, impor_id)
    if (!impor || !mayHandOver(act.actor, impor)) throw new Problem('impor.tidak_ada')
    await requirePresent(act, penerus_id, 'penerus_id')
    if (!(await passImpor(act, impor_id, penerus_id)))
      throw new Problem('petugas.pengganti_salah', { isian: 'penerus_id' })
  },
})

/** At the ministry only once it is approved, or its sender could become its second officer. */
export function mayHandOver({ peran }: Act['actor'], impor: Impor): boolean {
  const { tahap, susunan } = impor
  if (peran !== 'admin_kabkota' && peran !== 'pusdatin') return false
  if (tahap === 'selesai') return susunan?.ditahan !== undefined
  return peran === 'pusdatin'
    ? tahap === 'disimpan' && impor.terdaftar_sejak !== null
    : isOpen(impor) || isUnconfirmed(impor)
}

/** Gives all open files of somebody who leaves to a colleague, as far as that colleague may import them. */
export async function handOverFiles(act: Act, petugas_id: string, penerus_id: string): Promise<void> {
  for (const impor of await findOpenImpor(act))
    if (impor.petugas_id === petugas_id) await passImpor(act, impor.impor_id, penerus_id)
}

/** False when the colleague has another role, works in another region, or has approved its listing. */
async function passImpor(act: Act, impor_id: string, penerus_id: string): Promise<boolean> {
  const { rows } = await sql<{ kode_kabkota: string }>`
    update impor i set petugas_id = ${penerus_id} where i.impor_id = ${impor_id} and exists (
      select from penugasan g where g.petugas_id = ${penerus_id} and g.peran = i.peran
        and starts_with(i.kode_wilayah, g.kode_wilayah) and ${inForce('g')})
      and (i.terdaftar_sejak is null or i.disetujui_oleh is distinct from ${penerus_id})
    returning kode_kabkota`.execute(act.tx)
  const kode_kabkota = rows[0]?.kode_kabkota
  if (kode_kabkota === undefined) return false
  const isi = { impor_id, penerus_id }
  await recordAudit(act, { jenis: 'impor.hand_over_impor', kode_kabkota, subject_id: null, isi })
  await enqueueImpor(act, { impor_id })
  return true
}
