import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import {
  findUnconfirmed,
  recordPengakuan,
  isPengakuanRecorded,
  type Unconfirmed,
} from '../../../core/petugas/pengakuan-store.ts'

/**
 * A head confirms whose these accounts are, after asking the people themselves; Pusdatin does so for what the ministry
 * made. Nobody confirms their own account, or
 * one whose link they made. Problems: petugas.belum_diakui (the head's own account), pengakuan.tidak_menunggu,
 * pengakuan.orang_sama.
 */
export const confirmPetugas = defineOfficeAct('pengakuan', 'confirmPetugas', {
  correction: { by: 'endPenugasan' },
  oleh: ['kepala_opd', 'pusdatin'],
  tanda: () => ({}),
  fields: { akun_diakui: Type.Array(Uuid, { minItems: 1, maxItems: 1000 }) },
  async run(act, { peristiwa_id, akun_diakui }) {
    if (await isPengakuanRecorded(act, peristiwa_id, akun_diakui)) return
    const waiting = await findUnconfirmed(act)
    if (isOwnAccountOpen(act, waiting)) throw new Problem('petugas.belum_diakui')
    for (const petugas_id of akun_diakui) {
      const own = waiting.filter((one) => one.petugas_id === petugas_id)
      if (own.length === 0) throw new Problem('pengakuan.tidak_menunggu', { isian: 'akun_diakui' })
      if (own.some((one) => one.isOwnWork))
        throw new Problem('pengakuan.orang_sama', { isian: 'akun_diakui' })
    }
    const named = waiting.filter((one) => akun_diakui.includes(one.petugas_id))
    await recordPengakuan(act, peristiwa_id, named)
  },
})

/** Such a head confirms nobody, also on a register that refuses nothing else: a false one could end every alarm. */
export function isOwnAccountOpen({ actor }: Act, waiting: readonly Unconfirmed[]): boolean {
  const isListed = waiting.some((one) => one.petugas_id === actor.petugas_id && one.program === null)
  return actor.isUnconfirmed === true || isListed
}
