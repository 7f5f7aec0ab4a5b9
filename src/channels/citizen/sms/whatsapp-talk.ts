import type { Act } from '../../../platform/audit/act.ts'
import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { chooseWhatsapp } from '../../../core/kabar/sms-target.ts'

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
  pengirim_bi: Buffer,
  bahasa: Bahasa,
): Promise<string> {
  const { whatsapp } = wordsIn(bahasa)
  if (wish === 'bukanTeks') return whatsapp.bukanTeks
  const count = await chooseWhatsapp(act, pengirim_bi, wish === 'pilih')
  return count === 0 ? whatsapp.kosong : whatsapp[wish]
}

/** An answer of the SMS conversation, which here is no SMS. Help and a new ticket come with the offer of notices. */
export function sayOnWhatsapp(jawab: string, bahasa: Bahasa, isTicket: boolean): string {
  const { sms, whatsapp } = wordsIn(bahasa)
  const text = jawab
    .replace(/(?<=^|[.?] )SMS\b/g, whatsapp.pesan.charAt(0).toUpperCase() + whatsapp.pesan.slice(1))
    .replace(/\bSMS\b/g, whatsapp.pesan)
  return isTicket || jawab === sms.bantuan ? `${text}\n\n${whatsapp.tawaran}` : text
}
