import type { Asked } from '../../../intake/pertolongan/open-pertolongan.ts'
import type { IncomingSms } from './answer-sms.ts'

/** WhatsApp's name for somebody who shows a username in place of a number: `ID.13491208655302741918`. */
const USER_ID = /^[A-Z]{2}\.(?:ENT\.)?[A-Za-z\d]{1,128}$/

export function isUserId(nomor: string): boolean {
  return USER_ID.test(nomor)
}

/** The sender's telephone; null when WhatsApp hides it. Its digits must never be stored or called as a number. */
export function phoneOf(nomor: string): string | null {
  return isUserId(nomor) ? null : nomor
}

export function describeSender({
  nomor,
  isWhatsapp,
  dikirim,
}: IncomingSms): Pick<Asked, 'kanal' | 'telepon' | 'user_id' | 'dikirim'> {
  return {
    kanal: isWhatsapp ? 'whatsapp' : 'sms',
    telepon: phoneOf(nomor),
    ...(isUserId(nomor) && { user_id: nomor }),
    ...(dikirim && { dikirim }),
  }
}
