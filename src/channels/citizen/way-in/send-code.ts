import type { ActDeps } from '../../../platform/audit/act.ts'
import { formatText } from '../../../platform/lib/words/words.ts'
import type { WithPurpose } from '../../../core/kabar/testers.ts'
import { type Carrier, Refused } from '../sms/gateway/carrier.ts'
import { claimCode } from '../../../administration/akses/code/ask-code.ts'

/**
 * Job masuk.kode: sends the code, if the request names one person with a telephone on record. The try is recorded
 * first, so a job that runs again sends nothing twice.
 */
export async function sendCode(
  deps: ActDeps & WithPurpose,
  open: () => Promise<Carrier>,
  isi: unknown,
): Promise<void> {
  const claimed = await claimCode(deps, isi)
  if (claimed === null) return
  const { nomor, bahasa, kode } = claimed
  const text = formatText(bahasa, 'jalan.kode.sms', { kode })
  const carrier = await open()
  try {
    await carrier.send({ nomor, text })
  } catch (error) {
    // the page says what to do when no code comes
    if (!(error instanceof Refused)) throw error
  } finally {
    await carrier.close()
  }
}
