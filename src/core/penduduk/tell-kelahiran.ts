import type { Act } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'

/** Job: insures a newborn whose mother is insured by the state (src/benefits/pbi). */
export const KELAHIRAN_JOB = 'pbi.kelahiran'

/**
 * Call this in the act that records a birth, for each child with a known mother. If the state pays the mother's health
 * insurance, the child is insured too, without an application.
 * @public
 */
export function tellKelahiran(
  act: Pick<Act, 'tx'>,
  { individu_id, ibu_id, kode_kabkota }: { individu_id: string; ibu_id: string; kode_kabkota: string },
): Promise<void> {
  return enqueue(act.tx, {
    nama: KELAHIRAN_JOB,
    isi: { individu_id, ibu_id, kode_kabkota },
    key: individu_id,
  })
}
