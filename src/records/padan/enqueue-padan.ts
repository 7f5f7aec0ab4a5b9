import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import type { Tx } from '../../platform/db/transaction.ts'

/** Names of the matching jobs in the queue (pemadanan-jobs.ts). */
export const MATCH_JOB = 'pemadanan.padankan'
export const CHECK_JOB = 'pemadanan.periksa'
export const FILE_JOB = 'pemadanan.berkas'
export const PEMADANAN_PUTARAN = 'pemadanan.putaran'

/** Enqueues matching for the sent cases of a regency now, instead of at the next full hour. */
export function enqueueMatch(tx: Tx, kode_kabkota: string): Promise<void> {
  return enqueue(tx, { nama: MATCH_JOB, isi: { kode_kabkota }, key: kode_kabkota })
}

/** Enqueues a check of one person. */
export function enqueueCheck(tx: Tx, orang: { individu_id: string; kode_kabkota: string }): Promise<void> {
  const { individu_id, kode_kabkota } = orang
  return enqueue(tx, { nama: CHECK_JOB, isi: { individu_id, kode_kabkota }, key: individu_id })
}
