import type { Act } from '../../../platform/audit/act.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { sealJob } from '../../../platform/keys/sealed-job.ts'
import { hasWish, readProtection, type TypedProtection } from '../../form/protection-question.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'

/** Job: opens a hidden case in which the Dinas Sosial answers a wish for secrecy. */
export const WISH_JOB = 'perlindungan.minta'

/**
 * For a form or a file that has no hidden case of its own to keep the wish of somebody whom the register knows. `source`:
 * the id of what was sent, so that a repetition opens no second case.
 */
export async function passWish(
  { tx, keystore }: Act,
  individu_id: string,
  source: string,
  typed: TypedProtection,
): Promise<void> {
  const wish = readProtection(typed)
  if (!hasWish(wish)) return
  // keyed: a sender who could work out the id of the case would find that it is taken
  const hash = keystore.blindIndex('tindakan', `rahasia ${source} ${individu_id}`)
  const perkara_id = uuidFrom(hash.toString('hex'))
  const isi = sealJob(keystore, individu_id, { perkara_id, ...wish })
  await enqueue(tx, { nama: WISH_JOB, isi, key: perkara_id })
}
