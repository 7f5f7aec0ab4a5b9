import type { Act } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'

export const NAME_JOB = 'perlindungan.penanggung'

/** A sealed person may have lost her officer. The job's schedule would notice only minutes later. */
export function reviewOfficers({ tx }: Pick<Act, 'tx'>): Promise<void> {
  return enqueue(tx, { nama: NAME_JOB, isi: {}, key: '' })
}
