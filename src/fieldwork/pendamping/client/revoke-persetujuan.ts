import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { getRow } from '../../../core/perkara/perkara-store.ts'
import { issuePin } from '../../../core/perkara/citizen/tiket.ts'
import { usulan } from '../../../intake/usulan/public.ts'
import { CHANNELS, type Channel } from '../pendamping.ts'
import { setRevoked } from './persetujuan-store.ts'

/**
 * The client withdraws consent, through any channel: the case continues, and the companion can no longer see it. The
 * companion saw the old PIN on the receipt, so a new one is created. It is given to the client and never sent in a
 * message. Problems: perkara.tidak_ada, persetujuan.tidak_ada.
 */
export async function revokePersetujuan(
  act: Act,
  input: { perkara_id: string; lewat: Channel },
): Promise<{ perkara_id: string; tiket: string; pin: string }> {
  const perkara = await getRow(act, input.perkara_id)
  const last = await setRevoked(act, input)
  if (!last) throw new Problem('persetujuan.tidak_ada')
  const { perkara_id, kode_kabkota, individu_id: subject_id } = perkara
  const isi = { lewat: input.lewat }
  await recordAudit(act, { jenis: 'persetujuan.revoke', kode_kabkota, subject_id, perkara_id, isi })
  return issuePin(act, usulan, perkara, last.tiket === null ? {} : { tiket: last.tiket })
}

/** The same through an officer: at the counter, by telephone, letter or SMS. */
export const revokeConsent = defineOfficeAct('persetujuan', 'revokeConsent', {
  correction: { final: 'persetujuan' },
  oleh: ['operator_desa', 'verifikator'],
  fields: { perkara_id: Uuid, lewat: Type.Enum([...CHANNELS]) },
  hands: Type.Object({ tiket: Type.String(), pin: Type.String() }),
  run: async (act, input) => {
    const { tiket, pin } = await revokePersetujuan(act, input)
    return { tiket, pin }
  },
})
