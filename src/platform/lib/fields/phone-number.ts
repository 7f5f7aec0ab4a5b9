import { parsePhoneNumberFromString } from 'libphonenumber-js/min'
import { isNone, NOT, splitWords, wordSet } from '../text/everyday.ts'

const LABEL = /\b(?:no|nomor|nomer|hp|wa|whatsapp|telp?|tlp|telepon)\b[.:/]*/gi
const SEPARATORS = /[\s().'\u2010-\u2015\u200b-\u200f\u202a-\u202e-]/g
/** A letter O among the digits is a 0. */
const NUMBER =
  /(?:\+\s?)?(?:(?<!\p{L})o)?\d(?:[\do\s().'\u2010-\u2015\u200b-\u200f\u202a-\u202e-]*\d)?(?:o+(?!\p{L}))?/iu
/** Small numbers that are part of a remark: `pak RT 03`, `anak ke 2`, `sore jam 5`. */
const COUNTED = /(?<!\p{L})(?:rt|rw|ke|jam|pukul)[\s.-]*\d{1,3}(?:[.:]\d\d)?(?![\s.-]*\d)/giu
const WARNINGS = wordSet(`jangan jgn jng ojo ulah mati rusak hilang ilang hangus lama dulu bukan salah
  dipegang disita diambil disadap rahasia nik kk ktp rekening rek`)
/** Indonesian mobile numbers start with 8 and have 9 to 12 digits after the 0. */
const WRONG_MOBILE = /^628(?:\d{0,7}|\d{12,})$/

/**
 * A typed telephone number as digits, starting with the country code; null when it is none. Without a plus,
 * `812…` is an Indonesian mobile number that lost its 0, not one in Japan.
 */
export function readPhoneNumber(text: string): string | null {
  const plain = splitPhone(text).typed.replace(SEPARATORS, '').replace(/o/gi, '0')
  if (!/^\+?\d{8,16}$/.test(plain)) return null
  const digits = plain.replace(/^00/, '+').replace(/^\+0/, '0')
  const isBare = /^(?!62)[1-79]/.test(digits)
  const number = parsePhoneNumberFromString(/^[08+]/.test(digits) ? digits : `+${digits}`, 'ID')
  // without a plus, only a number that exists shows that it starts with a country code
  if (!number || !(isBare ? number.isValid() : number.isPossible())) return null
  const nomor = number.number.slice(1).replace(/^620/, '62')
  return nomor.length > 15 || WRONG_MOBILE.test(nomor) ? null : nomor
}

/**
 * The answer to "your telephone number?", to be stored: '' for none ("gak punya"), null when it can't be read.
 * A number that is right as typed stays as typed, because keyed hashes of stored numbers were made from that.
 */
export function readTypedPhone(text: string): string | null {
  if (isNone(text)) return ''
  const nomor = readPhoneNumber(text)
  if (nomor === null) return null
  const typed = splitPhone(text).typed.trim()
  if (nomor === readSenderNumber(text)) return text.trim()
  if (nomor === readSenderNumber(typed) && splitPhone(text).remark !== '') return typed
  return nomor.startsWith('62') ? nomor : `+${nomor}`
}

/**
 * A number, and the words beside it: `0812 3456 7890 (anak)`. Words that warn against using it, or another number, stay in
 * `typed`, which is then no number.
 */
export function splitPhone(text: string): { typed: string; remark: string } {
  const plain = text.normalize('NFKC').replace(LABEL, '')
  const uncounted = plain.replace(COUNTED, ',')
  const [typed] = NUMBER.exec(uncounted) ?? []
  const rest = uncounted.replace(NUMBER, ' ')
  const isWarned = splitWords(rest).some((word) => NOT.has(word) || WARNINGS.has(word))
  if (typed === undefined || isWarned || /\d/.test(rest)) return { typed: plain, remark: '' }
  const words = plain.replace(typed, ' ').match(/[\p{L}\d]+(?:[./'-][\p{L}\d]+)*/gu) ?? []
  return { typed, remark: words.join(' ') }
}

/** A number as an operator names a sender: with its country code, or with 0 for Indonesia. Null for a short code. */
export function readSenderNumber(text: string): string | null {
  const plain = text.replace(/[\s().-]/g, '')
  if (!/^\+?\d{8,15}$/.test(plain)) return null
  const digits = plain.replace('+', '').replace(/^00/, '')
  return digits.startsWith('0') ? `62${digits.slice(1)}` : digits
}
