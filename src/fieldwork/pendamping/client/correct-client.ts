import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { enterScope, SCOPE } from '../../../platform/db/scopes.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import type { KolomPerubahan } from '../../../records/perubahan/kolom.ts'
import { requestPerubahan } from '../../../records/perubahan/submit-perubahan.ts'
import type { Receipt } from '../../../core/perkara/citizen/tiket.ts'
import type { Pendamping } from '../pendamping.ts'
import { notePendampingDay, takeCorrectionPlace } from './limits-store.ts'
import { runForClient, sessionOf } from '../run-pendamping.ts'
import { caseOf } from '../start-case.ts'
import type { ProtectionWish } from '../../../core/form/protection-question.ts'

/** What a client wants to have corrected, as the companion wrote it down. */
export interface ClientKoreksi extends ProtectionWish {
  /** Created with the form: the same form sent twice gives one case. */
  id: string
  kolom: KolomPerubahan
  salah: string
  benar: string
  bukti: string
}

/**
 * A companion asks for a client that their data are corrected. The consent must include to complete the client's case. For
 * everybody else it looks like a request of the client's own, and the ticket is the client's: the companion does not see the
 * answer. Problems: perkara.tidak_ada, pendamping.belum_masuk, pendamping.sehari.
 */
export async function correctClient(
  deps: ActDeps,
  pendamping: Pendamping,
  tiket: string,
  { id, ...wish }: ClientKoreksi,
): Promise<Receipt> {
  const fakta = await runForClient(deps, pendamping, tiket, async (act, { individu_id }) => ({
    ...(await findFakta(act, individu_id)),
    individu_id,
  }))
  const { pendamping_id, kode_kabkota } = pendamping
  const perkara_id = caseOf(pendamping, id)
  await notePendampingDay(deps.db, sessionOf(pendamping), pendamping_id)
  return runAct(deps, { ...sessionOf(pendamping), perkara: [perkara_id] }, async (act) => {
    const [receipt] = await requestPerubahan(act, [
      { ...wish, perkara_id, kanal: 'web', pengusul: 'diri', fakta, individu_id: fakta.individu_id },
    ])
    if (!receipt) throw new Error('a correction without a receipt')
    enterScope(act, SCOPE.pendamping(pendamping_id))
    await takeCorrectionPlace(act, { perkara_id, pendamping_id, kode_desa: fakta.kode_desa, kode_kabkota })
    return receipt
  })
}
