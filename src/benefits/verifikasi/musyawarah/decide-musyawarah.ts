import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { type Case, defineAct } from '../../../core/perkara/act.ts'
import { findHeldSteps } from '../../../core/perkara/approval/held-steps.ts'
import { Kata, Uuid } from '../../../core/perkara/fields.ts'
import { usulan } from '../../../intake/usulan/public.ts'
import { insertDissent, DissentList } from './dissent.ts'
import { enqueueHolds, recheckHolds } from '../hold-usulan.ts'
import { getMusyawarah } from './musyawarah-store.ts'
import { FROM_HER, whyUnheard } from '../pertemuan/unmet-needs.ts'
import { Alasan } from '../verifikasi.ts'
import { findVillageCodes } from '../../../core/wilayah/former-villages.ts'

/**
 * Records a meeting's decision on a proposal from the first list, and who disagreed with it. A person who was not agreed on is told the reason,
 * and how to object. Problems: musyawarah.tidak_ada, musyawarah.desa_lain, musyawarah.tanpa_kuorum (the camat has not
 * allowed the list to continue), akomodasi.perlu_kunjungan.
 */
export const decideMusyawarah = defineAct(usulan, 'decideMusyawarah', {
  correction: 'takeBack',
  restore: recheckHolds,
  fields: { musyawarah_id: Uuid },
  ke: {
    daftar_akhir: { tidak_setuju: Type.Optional(DissentList) },
    tidak_disepakati: { alasan: Alasan, kata: Kata, tidak_setuju: Type.Optional(DissentList) },
  },
  bulk: ['daftar_akhir'],
  refer: (_, { musyawarah_id }) => musyawarah_id,
  async waitsFor(act, { perkara, input }) {
    if (input.ke !== 'tidak_disepakati' || !FROM_HER.includes(input.alasan)) return null
    const code = await whyUnheard(act, perkara)
    // a held decision reaches `write` only after her meeting, too late to tell its sender
    if (code) await requireDeciding(act, input.musyawarah_id, [{ perkara }])
    // the office has met her and did not take it, so the village can't simply send it again
    else if (!act.applier && (await findHeldSteps(act, perkara)).length > 0)
      throw new Problem('akomodasi.perlu_kunjungan')
    return code
  },
  async write(act, cases) {
    for (const [musyawarah_id, list] of Map.groupBy(cases, ({ input }) => input.musyawarah_id))
      await requireDeciding(act, musyawarah_id, list)
    await insertDissent(act, cases)
    await enqueueHolds(act, cases)
  },
})

async function requireDeciding(
  act: Act,
  musyawarah_id: string,
  list: readonly Pick<Case, 'perkara'>[],
): Promise<void> {
  const musyawarah = await getMusyawarah(act, musyawarah_id)
  if (!musyawarah.isValid) throw new Problem('musyawarah.tanpa_kuorum', { isian: 'musyawarah_id' })
  const codes = await findVillageCodes(act, musyawarah.kode_desa)
  if (list.some(({ perkara }) => !codes.includes(perkara.kode_desa)))
    throw new Problem('musyawarah.desa_lain', { isian: 'musyawarah_id' })
}
