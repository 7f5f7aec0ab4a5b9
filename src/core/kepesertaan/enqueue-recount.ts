import type { Act } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/enqueue.ts'

/** Job: compares what is owed with what was reported paid (src/benefits/pembayaran/reconcile). */
export const RECOUNT_JOB = 'pembayaran.rekonsiliasi'

/** The job finds out by itself which periods have changed, and runs each night in any case. */
export function enqueueRecount({ tx }: Pick<Act, 'tx'>, kode_kabkota: string): Promise<void> {
  return enqueue(tx, { nama: RECOUNT_JOB, isi: { kode_kabkota }, key: kode_kabkota })
}
