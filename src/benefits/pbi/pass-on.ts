import type { Act } from '../../platform/audit/act.ts'
import { seesProtected } from '../../platform/db/protection.ts'
import { sealJobByNik } from '../../platform/keys/sealed-job.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'

/** Job: takes an act of a village or hospital for the protected person whose NIK it named. */
export const PASSED_ON_JOB = 'pbi.teruskan'

/**
 * An outside role can't find a protected person, so its act fails as for a NIK that nobody has. A job then takes the
 * act for her (take-passed-on.ts). It is asked for with every NIK: the sender's session never knows which are hers.
 */
export function passOn(act: Act, tindakan: string, input: { peristiwa_id: string; nik?: string }): void {
  const { actor, keystore } = act
  if (input.nik === undefined || seesProtected(actor)) return
  // keyed: a sender who could work out the ids of her case would find that they are taken
  const hash = keystore.blindIndex(
    'tindakan',
    `teruskan ${actor.petugas_id} ${input.peristiwa_id} ${input.nik}`,
  )
  const id = uuidFrom(hash.toString('hex'))
  const isi = sealJobByNik(keystore, id, input.nik, { actor, tindakan, input })
  act.enqueueAnyway({ nama: PASSED_ON_JOB, isi, key: id })
}
