import type { Danger } from './danger.ts'
import { findHarms } from './danger-rules.ts'
import { findSilenceWish } from './silence-rules.ts'
import { respell } from './spellings.ts'

/** The dangers that a citizen's words state, the most urgent first. Only a rule's phrase counts. */
export function findDangers(text: string): Danger[] {
  const plain = respell(text)
  const harms = findHarms(text, plain)
  return findSilenceWish(text, plain) === null ? harms : [...harms, 'silence']
}
