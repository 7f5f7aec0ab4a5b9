import type { Act } from '../../../../platform/audit/act.ts'
import { openSubjectKeys } from '../../../../platform/keys/keys-store.ts'
import type { PerkaraRow } from '../../../../core/perkara/perkara-store.ts'
import { audienceOf, person } from '../../../../core/perkara/citizen/audience.ts'
import type { Holder } from '../../../../administration/akses/ticket/holder.ts'
import type { OwnCase } from '../own-case.ts'
import { perubahan } from '../../../../records/perubahan/steps.ts'

/** All that a ticket shows once its person was erased; null while they are not. An objector learns nothing of it. */
export async function readErased(act: Act, perkara: PerkaraRow, holder: Holder): Promise<OwnCase | null> {
  const { individu_id, perkara_id, jenis, periode, tenggat, created_at } = perkara
  // a case that was tied to nobody has a key of its own, which erasure destroys only after its end
  if ((individu_id === null && tenggat !== null) || audienceOf(jenis, holder).hidesErasure) return null
  const subject = individu_id ?? perkara_id
  if ((await openSubjectKeys(act, [subject])).has(subject)) return null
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
