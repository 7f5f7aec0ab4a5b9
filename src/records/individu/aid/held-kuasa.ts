// A handover to which two officers have agreed, and about which nobody has asked her alone. No list or letter knows of it.
import type { Handover } from '../../../core/kepesertaan/payee/kuasa.ts'
import { findWaitingUsul, proposeAct, type Usul } from '../../../core/perkara/approval/usul-store.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { Person } from '../open-person.ts'

const HOLD = 'holdKuasa'

interface NamedHandover {
  peristiwa_id: string
  individu_id: string
  cara_terima: Handover
  wakil_id?: string
}

/** Its officer is the head who agreed. */
export interface HeldKuasa extends Usul {
  isi: NamedHandover & { kuasa_id: string }
}

/** Keeps the head's agreement as a request of its own, until a verifier's next request about her. */
export async function holdKuasa(act: Act, person: Person, sent: NamedHandover): Promise<void> {
  const { individu_id: subject_id, kode_kabkota } = person
  const kuasa_id = sent.peristiwa_id
  const input = { ...sent, peristiwa_id: uuidFrom(HOLD, kuasa_id), kuasa_id, kode_kabkota }
  await proposeAct(act, { noun: 'individu', tindakan: HOLD, input })
  const isi = { cara_terima: sent.cara_terima }
  await recordAudit(act, { jenis: 'individu.hold_kuasa', kode_kabkota, subject_id, isi })
}

/** Oldest first. Without `records`: of everybody in the officer's regions. */
export async function findHeldKuasa(act: Act, records?: readonly string[]): Promise<HeldKuasa[]> {
  const all = (await findWaitingUsul(act, false, [HOLD])) as HeldKuasa[]
  return all.filter(({ isi }) => records?.includes(isi.individu_id) ?? true)
}
