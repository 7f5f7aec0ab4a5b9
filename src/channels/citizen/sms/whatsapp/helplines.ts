import { HARMS } from '../../../../core/bahaya/danger.ts'
import { isSilenced } from '../../../../core/kabar/silence.ts'
import { RECEIVER } from '../../../../intake/pertolongan/open-pertolongan.ts'
import { runAct } from '../../../../platform/audit/act.ts'
import { sendOnce } from '../../../../platform/db/jobs/send-once.ts'
import { uuidFrom } from '../../../../platform/lib/uuid.ts'
import { BAHASA, type Bahasa, wordsIn } from '../../../../platform/lib/words/words.ts'
import { isRefusedForGood } from '../gateway/carrier.ts'
import type { SendDeps } from '../gateway/send-sms.ts'
import { isUserId } from '../sender.ts'

/** The numbers to call that an answer gives. */
export interface Helplines {
  bahasa: Bahasa
  harms: typeof HARMS
}

/** Helplines that WhatsApp did not bring to `nomor`. `id` is the same when that is reported again. */
export interface LostHelplines extends Helplines {
  id: string
  nomor: string
}

/** An answer's helplines, with the paragraphs that hold them. Any voice note may be a plea, so its emergency number counts. */
export function findHelplines(jawab: string): (Helplines & { text: string }) | null {
  for (const bahasa of BAHASA) {
    const { bahaya, whatsapp } = wordsIn(bahasa)
    const harms = HARMS.filter((harm) => jawab.includes(bahaya.sms[harm]))
    const lines = [...harms.map((harm) => bahaya.sms[harm]), whatsapp.rekaman.darurat]
    const paragraphs = jawab.split('\n').filter((one) => lines.some((line) => one.includes(line)))
    if (paragraphs.length > 0) return { bahasa, harms, text: paragraphs.join('\n') }
  }
  return null
}

/** WhatsApp gives this name back with a failure. It tells WhatsApp nothing that the answer does not. */
export function nameHelplines({ bahasa, harms }: Helplines): string {
  return ['bahaya', bahasa, ...harms].join('.')
}

export function readHelplinesName(name: string): Helplines | null {
  const [kind, language, ...named] = name.split('.')
  const bahasa = BAHASA.find((one) => one === language)
  return kind === 'bahaya' && bahasa ? { bahasa, harms: HARMS.filter((harm) => named.includes(harm)) } : null
}

/** Sends them once by SMS, where that is set up. Not after violence: she chose WhatsApp, and her abuser may read her SMS. */
export async function sendHelplinesBySms(
  deps: SendDeps,
  { id, nomor, bahasa, harms }: LostHelplines,
): Promise<void> {
  const open = deps.open.sms
  if (!open || isUserId(nomor) || harms.length === 0 || harms.includes('violence')) return
  if (await runAct(deps, RECEIVER, (act) => isSilenced(act, nomor))) return
  const text = harms.map((harm) => wordsIn(bahasa).bahaya.sms[harm]).join(' ')
  // WhatsApp's ids contain the number
  const hash = deps.keystore.blindIndex('telepon', `whatsapp-pesan/${id}`).toString('hex')
  await sendOnce(deps.db.pools.pekerja, uuidFrom('nomor darurat', hash), async () => {
    const carrier = await open()
    try {
      await carrier.send({ nomor, text, answers_ms: Infinity })
    } catch (error) {
      if (!isRefusedForGood(error)) throw error
    } finally {
      await carrier.close()
    }
  })
}
