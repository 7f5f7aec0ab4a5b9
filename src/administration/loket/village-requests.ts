import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import type { FindChoices } from '../../core/perkara/look.ts'
import { BPJS_REQUEST, DESIL_REQUEST, findOpenRequest, skipMusyawarah } from '../../intake/usulan/public.ts'
import { chooseMembers, FamilyReceipt, lockFamily, type Member } from '../../records/individu/public.ts'
import { proposeMember, proposePrograms } from './family-programs.ts'
import { handReceipt } from './propose-keluarga.ts'

// A village's own register only records these, to be typed into SIKS-NG. Who asks again meanwhile gets the same receipt.

/** A family asks that its decile be reviewed. `individu_id`: any member. Problem keluarga.tanpa_dewasa. */
export const requestDesil = defineOfficeAct('individu', 'requestDesil', {
  correction: { by: 'usulan/withdrawUsulan' },
  pihak: 'dinas',
  oleh: ['operator_desa'],
  fields: { individu_id: Uuid },
  hands: FamilyReceipt,
  async run(act, { peristiwa_id, individu_id }) {
    const family = await lockFamily(act, individu_id)
    const open = await findOpenRequest(act, family.members, DESIL_REQUEST)
    if (!open) await proposePrograms(act, family, [DESIL_REQUEST], peristiwa_id)
    return handReceipt(act, [open?.perkara_id ?? uuidFrom(peristiwa_id, DESIL_REQUEST)])
  },
})

/**
 * Members ask that their health insurance be restored. The request of a sick one waits for no meeting, also if it was made
 * earlier. Problem keluarga.berubah.
 */
export const requestBpjs = defineOfficeAct('individu', 'requestBpjs', {
  correction: { by: 'usulan/withdrawUsulan' },
  pihak: 'dinas',
  oleh: ['operator_desa'],
  fields: {
    individu_id: Uuid,
    anggota_bpjs: Type.Array(Uuid, { minItems: 1, uniqueItems: true }),
    perlu_berobat: Type.Enum(['ya', 'tidak']),
  },
  hands: FamilyReceipt,
  async run(act, { peristiwa_id, individu_id, anggota_bpjs, perlu_berobat }) {
    const { members, keluarga_id } = await lockFamily(act, individu_id)
    const asking = members.filter((one) => anggota_bpjs.includes(one.individu_id))
    if (asking.length < anggota_bpjs.length) throw new Problem('keluarga.berubah')
    const ids: string[] = []
    for (const member of asking) {
      const { perkara_id, status } = await openBpjsRequest(act, { ...member, keluarga_id }, peristiwa_id)
      if (perlu_berobat === 'ya' && status !== 'daftar_akhir')
        await skipMusyawarah.take(act, [
          { perkara_id, peristiwa_id: uuidFrom(peristiwa_id, perkara_id), ke: 'daftar_akhir' },
        ])
      ids.push(perkara_id)
    }
    return handReceipt(act, ids)
  },
})

async function openBpjsRequest(
  act: Act,
  member: Member & { keluarga_id: string | null },
  peristiwa_id: string,
): Promise<{ perkara_id: string; status: string }> {
  const open = await findOpenRequest(act, [member], BPJS_REQUEST)
  if (open) return open
  const perkara_id = uuidFrom(peristiwa_id, member.individu_id)
  await proposeMember(act, member, [{ perkara_id, program: BPJS_REQUEST }])
  return { perkara_id, status: 'diajukan' }
}

/** Everybody, because the village's last list may still name somebody whose insurance has ended. */
export const chooseAnyMember: FindChoices = chooseMembers(async (_act, { members }) => [...members])
