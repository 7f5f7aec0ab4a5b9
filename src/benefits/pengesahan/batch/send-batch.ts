import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { takeBatchStep } from './batch-kinds.ts'
import { lockCases, lockPengesahan, requireStatus, updatePengesahan } from '../pengesahan-store.ts'

/**
 * The system sends an endorsed batch to the ministry; cases withdrawn since then are not included. Idempotent.
 * It sends nothing to a ministry that is not on the installation. Returns the number of cases sent.
 * Problems: pengesahan.tidak_ada, pengesahan.tidak_beku.
 */
export async function sendBatch(act: Act, { pengesahan_id }: { pengesahan_id: string }): Promise<number> {
  const row = await lockPengesahan(act, pengesahan_id)
  if (row.status === 'dikirim' || act.luar.includes('kementerian')) return 0
  requireStatus(row, 'disahkan')
  const ids = await lockCases(act, row, 'disahkan')
  await takeBatchStep(act, row, 'sendBatch', ids)
  await updatePengesahan(act, row, { status: 'dikirim' })
  const { kode_kabkota, periode } = row
  const isi = { jumlah: ids.length, pengesahan_id, periode }
  await recordAudit(act, { jenis: 'pengesahan.send_batch', kode_kabkota, subject_id: null, isi })
  return ids.length
}
