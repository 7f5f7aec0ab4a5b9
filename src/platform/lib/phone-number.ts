import { parsePhoneNumberFromString } from 'libphonenumber-js/min'
import { isNone } from './text/everyday.ts'

const LABEL = /\b(?:no|nomor|nomer|hp|wa|whatsapp|telp?|tlp|telepon)\b[.:/]*/gi
const SEPARATORS = /[\s().'\u2010-\u2015\u200b-\u200f\u202a-\u202e-]/g
/** Indonesian mobile numbers start with 8 and have 9 to 12 digits after the 0. */
const WRONG_MOBILE = /^628(?:\d{0,7}|\d{12,})$/

/**
 * A typed telephone number as digits, starting with the country code; null when it is none. Without a plus,
 * `812…` is an Indonesian mobile number that lost its 0, not one in Japan.
 */
export function readPhoneNumber(text: string): string | null {
  const plain = text.normalize('NFKC').replace(LABEL, '').replace(SEPARATORS, '').replace(/o/gi, '0')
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
  if (nomor === readSenderNumber(text)) return text.trim()
  return nomor.startsWith('62') ? nomor : `+${nomor}`
}

/** A number as an operator names a sender: with its country code, or with 0 for Indonesia. Null for a short code. */
export function readSenderNumber(text: string): string | null {
  const plain = text.replace(/[\s().-]/g, '')
  if (!/^\+?\d{8,15}$/.test(plain)) return null
  const digits = plain.replace('+', '').replace(/^00/, '')
  return digits.startsWith('0') ? `62${digits.slice(1)}` : digits
}
