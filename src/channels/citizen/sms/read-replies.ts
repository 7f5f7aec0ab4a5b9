import { isNone, isUnknown } from '../../../platform/lib/text/everyday.ts'
import { type Birth, readBirth } from '../../../platform/lib/text/typed-birth.ts'
import { readNama } from '../../../platform/lib/form/read-fields.ts'
import { isTalk, readIntent } from './read-intent.ts'

const ME = '(?:saya|sy|sya|aku|kula|kulo|abdi)'
const NAME_LEAD = new RegExp(
  `^(?:(?:nama|nm|nami|jeneng|asma|wasta|ngaran)(?:nya|ku|e|na|ne|ipun)?(?:\\s+lengkap(?:nya)?)?(?:\\s+${ME})?(?:\\s+adalah)?|atas nama|a[./]n\\.?|(?:saya|sy|aku|kula|kulo)(?:\\s+bernama)?)[\\s:,]+`,
  'i',
)
const PLACE_LEAD = new RegExp(
  `^(?:(?:${ME}|rumah|alamat|tinggal|tgl|tnggal|manggon|linggih|di|ing|teng|ti|dari|dr|warga)[\\s:,]+)+`,
  'i',
)
const POLITE_END = /(?:[\s,]+(?:pak|bu|min|kak|ya|yah)){1,3}[\s.!]*$/i
/** After this the name is taken as it is, for somebody whose name is also an everyday word. */
const AS_IT_IS = /^nama\s*:\s*/i
const SENTENCE_WORDS = 3

/** The name in a reply, without "nama saya"; null for a question, a sentence or a number. */
export function readNameReply(text: string): string | null {
  const typed = text.trim()
  const isExact = AS_IT_IS.test(typed)
  const nama = isExact ? typed.replace(AS_IT_IS, '') : typed.replace(NAME_LEAD, '').replace(POLITE_END, '')
  if (/[\d?]/.test(nama) || 'galat' in readNama({ nama }, 'nama')) return null
  // a name may have a word that is also a wish (Dana, Kasar), but then it is short or has capitals
  const isSentence =
    nama.split(/\s+/).length >= SENTENCE_WORDS && !/^(?:\p{Lu}[\p{Ll}.']*(?:\s+|$))+$/u.test(nama)
  const isWish = isSentence && ![null, 'bantuan'].includes(readIntent(nama))
  return isExact || !(isTalk(nama) || isUnknown(nama) || isWish) ? nama : null
}

/** The place in a reply, without "saya tinggal di". */
export function readPlaceReply(text: string): string {
  return text.trim().replace(PLACE_LEAD, '').replace(POLITE_END, '')
}

/** A date, a year or an age; `unknown` when the sender says that they don't know; null for anything else. */
export function readBirthReply(text: string, today: string): Birth | 'unknown' | null {
  const birth = readBirth(text, today)
  if (birth !== null) return typeof birth === 'string' ? null : birth
  const isLost = /\d|\?|\b(?:pin|tiket|maksud\w*|mksd\w*|cara\w*|paham|faham)\b/i.test(text)
  const isEmpty = /^\S+(?:\s+\S+)?$/.test(text.trim()) && isNone(text)
  return !isLost && (isEmpty || isUnknown(text)) ? 'unknown' : null
}
