import { Type } from 'typebox'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { type AnyAct, defineOfficeAct, takersOf } from '../act.ts'
import { Uuid } from '../fields.ts'
import { endUsul, findUsul, lockUsul, proposeAct, type Usul } from './usul-store.ts'
import { findRequests, listApprovals, mayAnswerRequest, type Approval } from './requests.ts'

export const Refusal = Type.String({ minLength: 3, maxLength: 500, pattern: '\\S' })

/**
 * Ends what one officer has proposed and another one has to confirm: who may confirm it refuses it, or who proposed it takes it back.
 * The proposer reads why. `acts`: those that may have been proposed. Problems: perkara.tidak_ada, perkara.peran_lain, perkara.berubah.
 */
export function refuseUsulOf(acts: readonly AnyAct[]) {
  const approvals = listApprovals(acts)
  const [first = 'pusdatin', ...others] = new Set(approvals.flatMap((one) => [...one.second, ...one.first]))
  return defineOfficeAct('usul_tindakan', 'refuseUsul', {
    correction: { final: 'ditolak' },
    oleh: [first, ...others],
    isFromRow: true,
    fields: { usul_id: Uuid, sebab_penolakan: Refusal },
    async run(act, { usul_id, sebab_penolakan }) {
      const { petugas_id, peran } = act.actor
      const usul = (await lockUsul(act, usul_id)) ?? (await dropRequest(act, approvals, usul_id))
      const proposed = approvals.find(({ declared }) => declared.tindakan === usul?.tindakan)?.declared
      const oleh = usul?.perkara_id
        ? (['kepala_opd'] as const)
        : proposed && (proposed.approval?.second ?? takersOf(proposed, act.luar, usul?.peran).oleh)
      if (!usul || !oleh) throw new Problem('perkara.tidak_ada')
      if (usul.petugas_id !== petugas_id && oleh.every((one) => one !== peran))
        throw new Problem('perkara.peran_lain', { peran: oleh[0] })
      if (usul.sebab_penolakan === sebab_penolakan) return
      if (!(await endUsul(act, usul, sebab_penolakan))) throw new Problem('perkara.berubah')
      const { tindakan, kode_kabkota } = usul
      // the entry has no key, and the reason may be about a person
      const sidik = act.keystore.blindIndex('tindakan', `${usul_id}/${sebab_penolakan}`).toString('hex')
      const isi = { sidik, tindakan, usul_id }
      await recordAudit(act, { jenis: 'usul_tindakan.refuse_usul', kode_kabkota, subject_id: null, isi })
    },
  })
}

/** Moves a request out of its own table, to be ended like any other. Null when none waits under this id. */
async function dropRequest(act: Act, approvals: readonly Approval[], usul_id: string): Promise<Usul | null> {
  const request = (await findRequests(act, approvals)).find((one) => one.usul_id === usul_id)
  if (!request) return null
  const { declared, isi, petugas_id, waktu, kode_kabkota, second } = request
  if (petugas_id !== act.actor.petugas_id && !mayAnswerRequest(act, request))
    throw new Problem('perkara.peran_lain', { peran: second[0] })
  if (!(await declared.approval?.drop(act, request))) throw new Problem('perkara.berubah')
  const input = { ...isi, peristiwa_id: usul_id, kode_kabkota }
  await proposeAct(act, { ...declared, input, origin: { pengusul_id: petugas_id, diusulkan_pada: waktu } })
  return findUsul(act, usul_id)
}
