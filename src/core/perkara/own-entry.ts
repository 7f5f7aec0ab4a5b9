import type { Act } from '../../platform/audit/act.ts'
import type { ProblemCode } from '../../platform/lib/problem.ts'
import type { Perkara } from './perkara-store.ts'
import { TYPIST } from './typist.ts'

/** A verifikator withdraws only what they have entered themselves. Any other withdrawal would be a refusal by one officer. */
export function findForeignEntry({ pelaku }: Perkara, { actor }: Act): ProblemCode | null {
  const isForeign =
    actor.peran === 'verifikator' && !['pengisi', TYPIST].includes(pelaku[actor.petugas_id ?? ''] ?? '')
  return isForeign ? 'perkara.bukan_pengisi' : null
}
