import { Type } from 'typebox'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { type AnyAct, defineOfficeAct, type OfficeAct, takersOf } from './act.ts'
import { Uuid } from './fields.ts'
import type { Peran } from './steps.ts'
import { endUsul, findUsul } from './usul-store.ts'

/**
 * Ends what one officer has proposed and another one has to confirm: who may confirm it refuses it, or who proposed it takes it back.
 * The proposer reads why. `acts`: those that may have been proposed. Problems: perkara.tidak_ada, perkara.peran_lain, perkara.berubah.
 */
export function refuseUsulOf(acts: readonly AnyAct[]) {
  const shared = acts.filter((one): one is OfficeAct => ('kedua' in one || 'instead' in one) && 'oleh' in one)
  const pairs = shared.flatMap((one) => [one, one.instead ?? one])
  const roles = new Set(pairs.flatMap(({ oleh, kedua }) => (kedua ? [...oleh, kedua] : [])))
  const [first = 'pusdatin', ...others] = roles
  return defineOfficeAct('usul_tindakan', 'refuseUsul', {
    correction: { final: 'ditolak' },
    oleh: [first, ...others] satisfies [Peran, ...Peran[]],
    isFromRow: true,
    fields: { usul_id: Uuid, sebab_penolakan: Type.String({ minLength: 3, maxLength: 500, pattern: '\\S' }) },
    async run(act, { usul_id, sebab_penolakan }) {
      const { petugas_id, peran } = act.actor
      const usul = await findUsul(act, usul_id)
      const proposed = shared.find(({ tindakan }) => tindakan === usul?.tindakan)
      const oleh = usul?.perkara_id
        ? (['kepala_opd'] as const)
        : proposed && takersOf(proposed, act.luar).oleh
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
