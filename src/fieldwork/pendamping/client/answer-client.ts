import type { ActDeps } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { getPerkara } from '../../../core/perkara/perkara-store.ts'
import { completeUsulan } from '../../../intake/usulan/public.ts'
import type { Pendamping } from '../pendamping.ts'
import { runForClient } from '../run-pendamping.ts'

/**
 * A companion answers for a client what an officer asked; the case goes on where it was. `id` was created with the form, so that
 * sending it twice gives one answer. Problem perkara.tidak_ada when nothing is asked, or the consent doesn't include it.
 */
export function answerClient(
  deps: ActDeps,
  pendamping: Pendamping,
  tiket: string,
  { id, jawaban }: { id: string; jawaban: string },
): Promise<void> {
  return runForClient(deps, pendamping, tiket, async (act, { status, perkara_id }) => {
    if (status !== 'perlu_dilengkapi') throw new Problem('perkara.tidak_ada')
    const { perkara } = await getPerkara(act, [completeUsulan], perkara_id)
    const ke = completeUsulan.follow?.(perkara) ?? ''
    const [verdict] = await completeUsulan.call(act, {
      perkara: [{ perkara_id, peristiwa_id: id, ke, ...{ jawaban } }],
    })
    if (verdict?.masalah) throw verdict.masalah
  })
}
