import type { Act } from '../../platform/audit/act.ts'
import { findDangers } from '../../core/bahaya/find-dangers.ts'
import { readPerkara } from '../../core/perkara/perkara-store.ts'
import { findWish } from '../../core/perkara/protection/protection-wish.ts'
import { isErasedCase } from '../../core/perkara/read-steps.ts'
import { openWish } from '../../records/perubahan/details.ts'
import { perubahan } from '../../records/perubahan/steps.ts'
import type { Surat } from './surat.ts'

/** Hidden from the village only because they are about money. */
const ABOUT_AID: readonly string[] = ['laporan_khusus', 'desil_khusus']

/** A case team brings these only because the village must not learn of them. Their reader does not hide. */
const KEPT_FROM_VILLAGE = /^(sanggahan|aduan)\./

/** The case team's notices whose letter says what they are about: an objection, or the answer to a report. */
export async function findStatedByTeam(act: Act, notices: readonly Surat[]): Promise<Surat[]> {
  const found: Surat[] = []
  for (const one of notices) if (await mayState(act, one)) found.push(one)
  return found
}

/** A letter may be found at home, so it says nothing of a report that asks for secrecy or tells of danger. */
async function mayState(act: Act, { kode, perkara_id, isOpen, isSealed, isDead }: Surat): Promise<boolean> {
  if (isOpen || isSealed || isDead) return false
  if (KEPT_FROM_VILLAGE.test(kode)) return true
  if (!kode.startsWith('perubahan.') || perkara_id === null) return false
  const [perkara] = await readPerkara(act, perubahan, [perkara_id])
  if (!perkara) return false
  if (!ABOUT_AID.includes(perkara.jalur) || (await isErasedCase(act, perubahan, perkara))) return false
  const { salah, benar, bukti } = await openWish(act, perkara_id)
  return (
    findDangers([salah, benar, bukti].join('\n')).length === 0 && !(await findWish(act, perubahan, perkara))
  )
}
