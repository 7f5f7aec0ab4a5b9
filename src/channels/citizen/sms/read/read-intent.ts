import { splitWords, wordSet } from '../../../../platform/lib/text/everyday.ts'
import { hintsAtDanger } from '../../../../core/bahaya/hints.ts'
import { asksForCall } from '../../../../core/bahaya/silence-rules.ts'
import { type Intent, matchIntent } from './intent-rules.ts'

/** A longer message says more than a rule's phrase covers. */
const MOST_WORDS = 10

/** What an everyday sentence asks for; null when no rule knows it. Dangers are answered before any dialogue. */
export function readIntent(text: string): Intent | null {
  const intent = matchIntent(text)
  return intent !== 'keTipu' && asksForCall(text) ? 'petugas' : intent
}

/** Whatever a rule has found in this message, a person must read it too. */
export function needsReader(text: string): boolean {
  return isLong(text) || hintsAtDanger(text)
}

export function isLong(text: string): boolean {
  return countWords(text) > MOST_WORDS
}

export function countWords(text: string): number {
  return splitWords(text).filter((word) => /\p{L}/u.test(word)).length
}

const ENGLISH =
  wordSet(`i my me we our you your the is am are was have has not to of for and how what why when
  can do does did please want need this it on with get`)
const LEAST_ENGLISH = 3

/** Is this an English sentence? */
export function isEnglish(text: string): boolean {
  const words = splitWords(text)
  const english = words.filter((word) => ENGLISH.has(word)).length
  return english >= Math.min(LEAST_ENGLISH, Math.max(2, words.length - 1)) && english >= words.length / 4
}
