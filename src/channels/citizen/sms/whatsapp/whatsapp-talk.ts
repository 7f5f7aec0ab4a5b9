import type { Act } from '../../../../platform/audit/act.ts'
import { type Bahasa, wordsIn } from '../../../../platform/lib/words/words.ts'
import { chooseWhatsapp, senderIndex } from '../../../../core/kabar/sms-target.ts'
import { isUserId } from '../sender.ts'

/** What only WhatsApp's conversation has: choosing it for notices, going back, and a message that is no text. */
export type WhatsappWish = 'pilih' | 'lepas' | 'bukanTeks'

/** Only a keyword alone counts: "apa kabar" and "kabar?" are no consent. */
export function readWish(text: string): WhatsappWish | null {
  if (text.trim() === '') return 'bukanTeks'
  const word = /^[\s"'*]*(\p{L}+)[\s"'*.!]*$/u.exec(text)?.[1]?.toLowerCase() ?? ''
  if (['kabar', 'news', 'wartos'].includes(word)) return 'pilih'
  return word === 'sms' ? 'lepas' : null
}

export async function grantWish(
  act: Act,
  wish: WhatsappWish,
  nomor: string,
  bahasa: Bahasa,
): Promise<string> {
  const { whatsapp } = wordsIn(bahasa)
  if (wish === 'bukanTeks') return whatsapp.bukanTeks
  if (isUserId(nomor)) return whatsapp.tanpaNomor.kabar
  const count = await chooseWhatsapp(act, senderIndex(act.keystore, nomor), wish === 'pilih')
  return count === 0 ? whatsapp.kosong : whatsapp[wish]
}

/** An answer of the SMS conversation, which here is no SMS. Help and a new ticket come with the offer of notices. */
export function sayOnWhatsapp(jawab: string, bahasa: Bahasa, nomor: string, isTicket: boolean): string {
  const { sms, whatsapp } = wordsIn(bahasa)
  const isHidden = isUserId(nomor)
  const text = (isHidden ? sayWithoutNumber(jawab, bahasa) : jawab)
    .replace(/(?<=^|[.?] )SMS\b/g, whatsapp.pesan.charAt(0).toUpperCase() + whatsapp.pesan.slice(1))
    .replace(/\bSMS\b/g, whatsapp.pesan)
  if (isHidden) return isTicket ? `${text}\n\n${whatsapp.tanpaNomor.tiket}` : text
  return isTicket || jawab === sms.bantuan ? `${text}\n\n${whatsapp.tawaran}` : text
}

/** Replaces the answers that speak of "this number". Notices may well go to the number that is hidden. */
function sayWithoutNumber(jawab: string, bahasa: Bahasa): string {
  const { sms, whatsapp } = wordsIn(bahasa)
  const { kabar, batal, lupa } = whatsapp.tanpaNomor
  if (jawab === sms.selesai) return kabar
  if (jawab === sms.batal) return batal
  return jawab === sms.lupaKosong ? lupa : jawab
}
