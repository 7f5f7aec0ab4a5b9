import { findThread, openPertolongan } from '../../../intake/pertolongan/open-pertolongan.ts'
import { say } from '../../../platform/lib/language.ts'
import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { sayWhyUnpaid } from '../case/aid/aid-sms.ts'
import { openByPhone } from '../../../administration/akses/code/open-by-phone.ts'
import type { IncomingSms, SmsDeps } from './answer-sms.ts'
import { type CallBack, openCallBack } from './call-back-sms.ts'
import { formatPromise } from './format-promise.ts'
import { reportMissing } from './missing-sms.ts'
import { passToOfficer } from './pass-to-officer.ts'
import { describeSender } from './sender.ts'
import type { SmsAnswer, SmsDialog, SmsTask } from './sms.ts'
import type { CheckQuestion } from '../../../core/penduduk/search/check-question.ts'

/** The rule's answer; from the register where it asks why aid has not come; and with a person's where one must read it. */
export async function answerSentence(deps: SmsDeps, masuk: IncomingSms, step: SmsAnswer): Promise<string> {
  const { dialog, forOfficer, jawab } = step
  if (!forOfficer) return jawab
  const isUnpaid = forOfficer.topik === 'keTerhenti' || forOfficer.topik === 'keCairAtauUsul'
  const aid = isUnpaid ? await readAid(deps, masuk, dialog.bahasa, null) : null
  const passed = await passToOfficer(deps, masuk, dialog, { ...forOfficer, lead: aid ?? forOfficer.lead })
  return passed ?? aid ?? jawab
}

/** The end of CAIR and BELUM TERIMA. Any telephone but the one on record gets the same answer, whoever was named. */
export async function answerAboutAid(
  deps: SmsDeps,
  masuk: IncomingSms,
  { bahasa }: SmsDialog,
  { tanya, nama, isMissing, now }: Extract<SmsTask, { tugas: 'cair' }> & { now: Date },
): Promise<string> {
  const holder = isMissing && (await openByPhone(deps, masuk.nomor, tanya))
  if (holder && (await reportMissing(deps, holder, now))) return wordsIn(bahasa).sms.belumTerima.jadi
  const aid = isMissing ? null : await readAid(deps, masuk, bahasa, tanya)
  if (aid !== null) return aid
  const asked = {
    ...describeSender(masuk),
    bahasa,
    kata: say('pertolongan.tanya_cair', { nama, lahir: tanya.tanggal_lahir }),
    kode_wilayah: tanya.kode_desa,
    topik: 'keTerhenti',
  } as const
  // a report of missing money needs a person, and so does a sender who is already writing to one
  const awaits = isMissing || (await findThread(deps, asked)) === 'written' ? 'reply' : 'reading'
  const { due, vital } = await openPertolongan(deps, { ...asked, awaits })
  const { cairTertutup, cairUmum } = wordsIn(bahasa).sms
  if (awaits === 'reading') return cairUmum
  return vital ? cairTertutup : `${cairTertutup} ${formatPromise(bahasa, due)}`
}

/** Who asks for a person is called; or written to, where WhatsApp hides the number. */
export async function answerRequest(
  deps: SmsDeps,
  masuk: IncomingSms,
  dialog: SmsDialog,
  asked: CallBack,
): Promise<string> {
  const lead = asked.hint ?? wordsIn(dialog.bahasa).whatsapp.tanpaNomor.telepon
  const called = await openCallBack(deps, masuk, dialog, asked)
  return called ?? (await passToOfficer(deps, masuk, dialog, { kata: asked.kata, lead })) ?? lead
}

/** The family's facts, for the telephone on record only. */
export async function readAid(
  deps: SmsDeps,
  { nomor }: IncomingSms,
  bahasa: Bahasa,
  tanya: CheckQuestion | null,
): Promise<string | null> {
  const holder = await openByPhone(deps, nomor, tanya)
  return holder && sayWhyUnpaid(bahasa, await deps.desk.read(holder, true))
}
