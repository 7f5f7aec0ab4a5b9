import type { Bahasa } from '../../../../platform/lib/words/words.ts'
import { fold } from '../../../../platform/lib/text/everyday.ts'
import { findStatus, readStatus } from './read-sms.ts'

/** "Tidak terima" is not among them: it means "I object". */
const PHRASES: readonly (readonly [Bahasa | null, RegExp])[] = [
  [null, /^(?:saya |sy )?(?:(?:belum|belom|blm) (?:di ?)?te?rima|(?:belum|blm|tidak|tdk) menerima)\b/],
  ['en', /^not received\b/],
  ['jv', /^dereng nampi\b/],
  ['su', /^(?:teu acan|tacan) nampi\b/],
]

/** "I did not get this". */
export interface Missing {
  bahasa: Bahasa | null
  ticket: { tiket: string; pin: string } | null
  /** What else she wrote, such as programme and month, without ticket and PIN. */
  about: string
}

/** BELUM TERIMA, alone or with ticket and PIN. Any other sentence that begins so may be from somebody who never had aid. */
export function readMissing(text: string): Missing | null {
  const said = text
    .split(/[^\p{L}\p{N}-]+/u)
    .filter(Boolean)
    .map(fold)
    .join(' ')
  const [bahasa = null, phrase] = PHRASES.find(([, one]) => one.test(said)) ?? []
  if (!phrase) return null
  const rest = said.replace(phrase, '').trim()
  if (rest === '') return { bahasa, ticket: null, about: '' }
  const words = rest.split(' ')
  // a letter prints the ticket in groups
  for (const at of words.keys()) {
    const ticket = readStatus(words.slice(0, at + 1).join(' '))
    if (ticket) return { bahasa, ticket, about: words.slice(at + 1).join(' ') }
  }
  const ticket = findStatus(rest)
  return ticket && { bahasa, ticket, about: words.filter((word) => !/^\d{4}./.test(word)).join(' ') }
}
