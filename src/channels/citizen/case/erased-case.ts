import type { Act } from '../../../platform/audit/act.ts'
import { openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { audienceOf, person } from '../../../core/perkara/audience.ts'
import type { Holder } from './holder.ts'
import type { OwnCase } from './own-case.ts'
import { perubahan } from '../../../records/perubahan/steps.ts'

/** All that a ticket shows once its person was erased; null while they are not. An objector learns nothing of it. */
export async function readErased(act: Act, perkara: PerkaraRow, holder: Holder): Promise<OwnCase | null> {
  const { individu_id, jenis, periode, created_at } = perkara
  if (individu_id === null || audienceOf(jenis, holder).hidesErasure) return null
  if ((await openSubjectKeys(act, [individu_id])).has(individu_id)) return null
  return { ...NOTHING, periode, created_at }
}

const NOTHING: Omit<OwnCase, 'periode' | 'created_at'> = {
  jenis: perubahan.jenis,
  status: 'dihapus',
  audience: person([]),
  part: {},
  isBrief: false,
  due: null,
  isLate: false,
  steps: [],
  notes: [],
  reason: null,
  words: null,
  related: null,
  forms: [],
  usulan: null,
  contestUntil: null,
  bantuan: null,
  openings: null,
  hasSurat: false,
  kantor: null,
  kantorDesa: null,
}
