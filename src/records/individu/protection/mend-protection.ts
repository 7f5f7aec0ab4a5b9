import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { followAllProtection } from '../../../platform/db/follow-protection.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { findPopulatedKabkota } from '../../../core/penduduk/populated-kabkota.ts'
import { endExposedPins } from './handed-pins.ts'

export const MEND_JOB = 'perlindungan.ikuti'

/** Job: an earlier version that served during an upgrade, or after a failed upgrade, has stored rows without their level. */
export async function mendProtection(deps: ActDeps, sistem: Actor): Promise<void> {
  for (const kode of await runAct(deps, sistem, findPopulatedKabkota))
    await runAct(deps, { ...sistem, kabkota: kode }, async (act) => {
      await followAllProtection(act.tx, kode)
      await endExposedPins(act, kode)
    })
}
