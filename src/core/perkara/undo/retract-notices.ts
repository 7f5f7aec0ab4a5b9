import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import type { KodeKabar } from '../../kabar/kabar.ts'
import { KABAR_RULES } from '../../kabar/kabar-rules.ts'
import { retractKabar } from '../../kabar/retract-kabar.ts'
import type { Perkara } from '../perkara-store.ts'

export const RETRACT_JOB = 'kabar.tarik'

const Retraction = Type.Object({
  perkara_id: Type.String(),
  individu_id: Type.String(),
  kode_kabkota: Type.String(),
  kode: Type.Enum(Object.keys(KABAR_RULES) as KodeKabar[]),
  dari: Type.String(),
  sampai: Type.String(),
})

/** Cancels the notice that the last step of a case has sent, or corrects it if it has arrived. */
export async function retractNotices(act: Act, perkara: Perkara, kode: KodeKabar | undefined): Promise<void> {
  const { individu_id, last } = perkara
  if (kode === undefined || individu_id === null || !last) return
  await retractKabar(act, [perkara], [kode], { ralat: 'kabar.ditarik', dari: last.waktu })
  if (act.actor.peran !== 'operator_desa') return
  // The village can't see a letter that a case team brings. The job runs for everybody, so it tells nothing.
  await enqueueRetraction(act, perkara, kode)
}

/** Has the system retract the notices of this code that were written since the last step. */
export async function enqueueRetraction(
  act: Act,
  perkara: Perkara,
  kode: KodeKabar | null | undefined,
): Promise<void> {
  const { perkara_id, individu_id, kode_kabkota, last } = perkara
  if (!kode || individu_id === null || !last) return
  const isi = { perkara_id, individu_id, kode_kabkota, kode, dari: last.waktu, sampai: act.now.toISOString() }
  await enqueue(act.tx, { nama: RETRACT_JOB, isi, key: `${perkara_id} ${last.urutan} ${kode}` })
}

/** Job kabar.tarik: the same as the system, which sees all notices. */
export async function runRetraction(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  const { kode_kabkota, kode, dari, sampai, ...perkara } = Value.Parse(Retraction, isi)
  await runAct(setara, { ...sistem, kabkota: kode_kabkota }, (act) =>
    retractKabar(act, [perkara], [kode], { ralat: 'kabar.ditarik', dari, sampai }),
  )
}
