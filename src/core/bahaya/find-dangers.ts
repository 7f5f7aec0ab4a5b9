import type { Danger } from './danger.ts'
import { findHarms } from './danger-rules.ts'
import { findSilenceWish } from './silence-rules.ts'

/** The dangers that a citizen's words state, the most urgent first. Only a rule's phrase counts. */
export function findDangers(text: string): Danger[] {
  const harms = findHarms(text)
  return findSilenceWish(text) === null ? harms : [...harms, 'silence']
}
