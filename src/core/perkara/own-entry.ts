import type { Act } from '../../platform/audit/act.ts'
import type { ProblemCode } from '../../platform/lib/problem.ts'
import type { Perkara } from './perkara-store.ts'

/** A verifikator withdraws only what they have entered themselves. Any other withdrawal would be a refusal by one officer. */
export function findForeignEntry({ pelaku }: Perkara, { actor }: Act): ProblemCode | null {
  const isForeign = actor.peran === 'verifikator' && pelaku[actor.petugas_id ?? ''] !== 'pengisi'
  return isForeign ? 'perkara.bukan_pengisi' : null
}
