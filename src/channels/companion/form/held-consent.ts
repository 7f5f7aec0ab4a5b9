import { seal, unseal } from '../../../platform/keys/cipher.ts'
import { takeRandom } from '../../../platform/keys/random.ts'
import type { Answers } from '../../../core/form/journey.ts'
import type { NewPersetujuan, Pendamping } from '../../../fieldwork/pendamping/pendamping.ts'
import type { PendampingDeps } from '../request-session.ts'

// A consent comes before its form, and waits among the form's answers. Its file waits in the file store, under a secret
// that only those answers hold: once they are deleted, that copy is unreadable.

/** It is no question, so it never reaches the case. */
const ANSWER = 'persetujuan'
const PLACE = 'isian\0bukti'
const SECRET_BYTES = 32

interface Held extends Omit<NewPersetujuan, 'bukti'> {
  pendamping_id: string
  file: { nama: string; secret: string } | null
}

export async function holdConsent(
  { berkas, keystore }: PendampingDeps,
  { pendamping_id, kode_kabkota }: Pendamping,
  { bukti, ...consent }: NewPersetujuan,
): Promise<Answers> {
  const secret = takeRandom(SECRET_BYTES).toString('hex')
  const sealed =
    bukti && seal(keystore.sharedKey('isian', secret), PLACE, Buffer.from(bukti), Buffer.alloc(0))
  const file = sealed && { nama: await berkas.within(kode_kabkota).put(sealed, 'expires'), secret }
  return { [ANSWER]: { isi: JSON.stringify({ ...consent, pendamping_id, file } satisfies Held) } }
}

/** Null when the form is another companion's. A file that has expired is missing from the result. */
export async function takeHeldConsent(
  { berkas, keystore }: PendampingDeps,
  pendamping: Pendamping,
  answers: Answers,
): Promise<NewPersetujuan | null> {
  const { pendamping_id, file, ...consent }: Held = JSON.parse(answers[ANSWER]?.['isi'] ?? '{}')
  if (pendamping_id !== pendamping.pendamping_id) return null
  const sealed = file && (await berkas.within(pendamping.kode_kabkota).get(file.nama))
  return {
    ...consent,
    bukti: file && sealed && unseal(keystore.sharedKey('isian', file.secret), PLACE, sealed),
  }
}
