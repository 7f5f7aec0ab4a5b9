import { Type } from 'typebox'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { takeBatchStep } from './batch-kinds.ts'
import { lockCases, lockPengesahan, requireStatus, updatePengesahan } from '../pengesahan-store.ts'

/**
 * Dissolves a batch whose letter is not recorded yet: its cases are ready again and can be frozen anew. A letter that
 * was already printed becomes invalid (the next batch has another root), and its number can't be used again.
 * Problems: pengesahan.tidak_ada, pengesahan.tidak_beku.
 */
export const dissolveBatch = defineOfficeAct('pengesahan', 'dissolveBatch', {
  isFromRow: true,
  correction: { by: 'freezeBatch' },
  oleh: ['kepala_opd'],
  fields: {
    pengesahan_id: Uuid,
    sebab_bubar: Type.Optional(Type.Enum(['kurang', 'keliru', 'tidak_ditandatangani'])),
  },
  async run(act, { pengesahan_id, sebab_bubar }) {
    const row = await lockPengesahan(act, pengesahan_id)
    if (row.status === 'bubar') return
    requireStatus(row)
    const ids = await lockCases(act, row, 'menunggu_pengesahan')
    await takeBatchStep(act, row, 'dissolveBatch', ids)
    await updatePengesahan(act, row, { status: 'bubar', sebab_bubar: sebab_bubar ?? 'tanpa_sebab' })
    const { kode_kabkota, nomor_surat } = row
    const isi = { jumlah: ids.length, nomor_surat, pengesahan_id }
    await recordAudit(act, { jenis: 'pengesahan.dissolve_batch', kode_kabkota, subject_id: null, isi })
  },
})
