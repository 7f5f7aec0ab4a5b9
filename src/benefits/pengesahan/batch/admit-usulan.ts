import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findFamilyRefusals } from '../../verifikasi/family-refusals.ts'

/** Leaves out the proposals that a relative's household refusal holds. Problem pengesahan.semua_ditahan: that is all of them. */
export async function admitUsulan<C extends { perkara_id: string }>(
  act: Act,
  _batch: unknown,
  cases: readonly C[],
): Promise<readonly C[]> {
  const held = await findFamilyRefusals(
    act,
    cases.map(({ perkara_id }) => perkara_id),
  )
  if (held.size > 0 && held.size === cases.length) throw new Problem('pengesahan.semua_ditahan')
  return cases.filter(({ perkara_id }) => !held.has(perkara_id))
}
