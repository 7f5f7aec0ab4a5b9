import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { openJob, sealJob } from '../../platform/keys/sealed-job.ts'
import type { SmsTarget } from './sms-target.ts'
import { releaseCase, saveToldTarget } from './withheld.ts'

export const OFFER_JOB = 'kabar.telepon_usulan'

const Offer = Type.Object({
  ...{ perkara_id: Type.String(), individu_id: Type.String() },
  ...{ kode_kabkota: Type.String(), nomor: Type.String() },
})
const Sealed = Type.Object({ id: Type.String(), isi: Type.String() })

/** An officer typed a telephone number into a proposal about somebody whom the register knew before. */
export async function offerPhone(
  { tx, keystore }: Act,
  perkara_id: string,
  { individu_id, kode_kabkota, nomor }: SmsTarget,
): Promise<void> {
  const isi = sealJob(keystore, perkara_id, { perkara_id, individu_id, kode_kabkota, nomor })
  await enqueue(tx, { nama: OFFER_JOB, isi, key: perkara_id })
}

/**
 * Job kabar.telepon_usulan: notices by SMS go there from now on, unless the person has another proposal on the special path. They may hide from
 * whoever typed the number, who does not learn it.
 */
export async function takePhone(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  const { perkara_id, ...target } = Value.Parse(Offer, openJob(setara.keystore, Value.Parse(Sealed, isi)))
  await runAct(setara, sistem, async (act) => {
    if (await saveToldTarget(act, target, perkara_id)) await releaseCase(act, { ...target, perkara_id })
  })
}
