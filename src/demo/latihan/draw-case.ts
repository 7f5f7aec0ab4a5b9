import { type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { recordPemadanan } from '../../records/padan/record-pemadanan.ts'
import { drawSample } from '../../benefits/penetapan/draw-sample.ts'
import { USULAN_BATCH } from '../../benefits/pengesahan/batch-steps.ts'

/**
 * Takes an entitled case to the interviewers, without the regent's letter, the civil registry and the draw. In a real
 * month these are for the whole regency together, so they can't be repeated for each learner.
 */
export async function drawCase(
  deps: ActDeps,
  { kepala, sistem }: { kepala: Actor; sistem: Actor },
  perkara_id: string,
): Promise<void> {
  const { freezeBatch, recordPengesahan, sendBatch } = USULAN_BATCH
  const one = <K extends string>(ke: K) => [
    { perkara_id, peristiwa_id: uuidFrom('latihan', perkara_id, ke), ke },
  ]
  await runAct(deps, kepala, async (act) => {
    await freezeBatch.take(act, one('menunggu_pengesahan'))
    await recordPengesahan.take(act, one('disahkan'))
  })
  await runAct(deps, sistem, async (act) => {
    await sendBatch.take(act, one('dikirim'))
    await recordPemadanan.take(act, one('padan'))
    await drawSample.take(act, one('qa'))
  })
}
