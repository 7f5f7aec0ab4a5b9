import type { Question } from './journey.ts'
import { readTicks } from './read-fields.ts'

/** What makes it easier to meet, call or write to somebody. Nobody is asked for a diagnosis or for proof. */
export const NEEDS = [
  'isyarat',
  'tulisan',
  'dibacakan',
  'huruf_besar',
  'mudah',
  'di_rumah',
  'pendamping',
  'sendirian',
] as const
export type Need = (typeof NEEDS)[number]

/** The question of every door. Its texts are the group `akomodasi`. */
export const ASK_NEEDS: Question = {
  nama: 'akomodasi',
  mayBeSkipped: true,
  kendali: [{ kendali: 'centang', isian: 'akomodasi', pilihan: NEEDS }],
  isAsked: () => true,
  read: (typed) => ({ jawaban: readTicks(typed, 'akomodasi', NEEDS) }),
}

/** The needs among ticked boxes, or in a stored answer, in the question's order. */
export function readNeeds(ticked: string | readonly string[] | null | undefined): Need[] {
  const values = [ticked ?? []].flat().flatMap((one) => one.split(','))
  return NEEDS.filter((need) => values.includes(need))
}
