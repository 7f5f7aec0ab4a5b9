import type { Holder } from '../../../administration/akses/ticket/holder.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import type { IncomingSms, SmsDeps } from './answer-sms.ts'
import { passToOfficer } from './pass-to-officer.ts'
import { sayUnopened } from './say-unopened.ts'
import type { SmsDialog, SmsTask } from './sms.ts'

type Sent = Extract<SmsTask, { tugas: 'lapor' }> & { asal: string; now: Date }

/** BELUM TERIMA with ticket and PIN. An officer reads it if that ticket may not report. No reply tells of any aid. */
export async function answerMissing(
  deps: SmsDeps,
  masuk: IncomingSms,
  dialog: SmsDialog,
  sent: Sent,
): Promise<string> {
  const { sms } = wordsIn(dialog.bahasa)
  try {
    const holder = await deps.lock.open(sent.asal, sent.tiket, sent.pin)
    if (!holder) return sms.tidakCocok
    if (await reportMissing(deps, holder, sent.now, sent.about)) return sms.belumTerima.jadi
  } catch (error) {
    if (error instanceof Problem) return sayUnopened(dialog.bahasa, error)
    throw error
  }
  const kata = `${formatReport(sent.about)} (${sent.tiket})`
  const lead = sms.cairTertutup
  return (await passToOfficer(deps, masuk, dialog, { kata, lead, topik: 'keTerhenti' })) ?? lead
}

/** Opens the case that the button in her book would, once a day for the same key and words. False: the key may not report. */
export async function reportMissing(
  { desk }: SmsDeps,
  holder: Holder,
  now: Date,
  about = '',
): Promise<boolean> {
  if (!(await desk.read(holder, true)).mayReport) return false
  const id = uuidFrom('sms', dateOf(now))
  return (await desk.report(holder, { id, kolom: 'pembayaran', isi: formatReport(about) }, 'sms')) !== null
}

/** In the officer's language. */
function formatReport(about: string): string {
  return `${wordsIn('id').sms.belumTerima.laporan} ${about}`.trim()
}
