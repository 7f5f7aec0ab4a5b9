import type { ActDeps } from '../../../platform/audit/act.ts'
import { fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { openPertolongan } from '../../../intake/pertolongan/open-pertolongan.ts'
import { CALL_BACK_WORKING_DAYS } from '../../../intake/pertolongan/pertolongan.ts'
import type { IncomingSms } from './answer-sms.ts'
import { describeSender, isUserId } from './sender.ts'
import type { SmsDialog, SmsStep } from './sms.ts'

/** The task of handing a sender's words to an officer. */
export interface CallBack {
  tugas: 'petugas'
  sebab: 'minta_petugas' | 'tidak_dipahami'
  kata: string
  kode_wilayah?: string
  /** In a dialogue, the answer for when no contact can be promised. */
  hint?: string
}

const MOST_MISSES = 2

/** Counts the messages in a row that were not understood. The second becomes a call-back. */
export function countMisses(before: SmsDialog, step: SmsStep): SmsStep {
  const { misses: _counted, ...dialog } = step.dialog
  if (!('jawab' in step) || !step.missed) return { ...step, dialog }
  const misses = [...(before.misses ?? []), ...step.missed.map(hidePin)]
  // a call that she did not ask for could give her away
  if (isSecret(dialog)) return { ...step, dialog }
  if (misses.length < MOST_MISSES) return { ...step, dialog: { ...dialog, misses } }
  const isAsking = dialog.isian !== null || dialog.contest !== undefined
  // an objector's words would tell who objects, and to whom
  const kata = dialog.contest ? '...' : misses.join('\n')
  const tugas = { ...createCallBack(dialog, 'tidak_dipahami', kata), ...(isAsking && { hint: step.jawab }) }
  return { dialog, tugas }
}

/** The sender asks for a person, who gets what was said before. */
export function askForPerson(dialog: SmsDialog, text: string): SmsStep {
  const { heard, misses = [], ...kept } = dialog
  const said = new Set([heard?.text ?? dialog.menu?.text ?? '', ...misses, hidePin(text)].filter(Boolean))
  return { dialog: kept, tugas: createCallBack(dialog, 'minta_petugas', [...said].join('\n')) }
}

/** The village that the sender has named; of a secret proposal, only its regency. */
export function placeOf({ isian }: SmsDialog): string | undefined {
  return (isian?.tersegel ? isian.kode_desa?.slice(0, 4) : isian?.kode_desa) ?? undefined
}

function createCallBack(dialog: SmsDialog, sebab: CallBack['sebab'], kata: string): CallBack {
  const kode_wilayah = placeOf(dialog)
  return { tugas: 'petugas', sebab, kata, ...(kode_wilayah && { kode_wilayah }) }
}

export function isSecret({ isian, contest }: SmsDialog): boolean {
  return isian?.tersegel !== undefined || (contest !== undefined && 'tersegel' in contest)
}

/** No officer may read a PIN, and none is stored with the conversation. Round thousands are an amount. */
export function hidePin(text: string): string {
  const hasPin = /\b(?:pin|kode|otp|status)/i.test(text) || !/\p{L}/u.test(text)
  return text.replace(/(?<!\d)(?:\d{3}[ .-]?\d{3}|\d\d[ .]\d\d[ .]\d\d)(?!\d)/g, (digits) =>
    digits.endsWith('000') && !hasPin ? digits : '******',
  )
}

/** A ticket beside a number would tell the office who has complained. */
export function hideTicket(text: string): string {
  return hidePin(text.replace(/\b\d{4}[\w-]+/g, '******'))
}

/**
 * Opens the call-back. Where there is an officer, the answer promises contact, but never a call: who writes may be unable to
 * take one. Null: the number is hidden.
 */
export async function openCallBack(
  deps: ActDeps,
  masuk: IncomingSms,
  { bahasa, needs }: SmsDialog,
  { sebab, kata, kode_wilayah, hint }: CallBack,
): Promise<string | null> {
  if (isUserId(masuk.nomor)) return null
  const { isPromised, isMute, isWritten } = await openPertolongan(deps, {
    ...describeSender(masuk),
    kata,
    sebab,
    bahasa,
    kode_wilayah,
    ...(needs && { needs }),
  })
  const { petugas } = wordsIn(bahasa).sms
  if (isWritten && isPromised)
    return [hint, fill(petugas.tulisan, { hari: CALL_BACK_WORKING_DAYS })].filter(Boolean).join(' ')
  if (isWritten) return hint ?? petugas.tulisanKosong
  if (!isPromised) return hint ?? (isMute ? petugas.senyap : petugas.kosong)
  return fill(hint === undefined ? petugas.janji : petugas.lanjut, { hari: CALL_BACK_WORKING_DAYS })
}
