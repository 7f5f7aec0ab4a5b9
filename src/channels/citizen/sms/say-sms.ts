import { fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { countSeptets, SMS_SEPTETS, toGsm7 } from './gateway/gsm7.ts'
import type { SmsAnswer, SmsDialog } from './sms.ts'

type SmsWords = ReturnType<typeof wordsIn>['sms']

/** The name of one text of the conversation. */
export type Saying = { [K in keyof SmsWords]: SmsWords[K] extends string ? K : never }[keyof SmsWords]

/** An answer made of these texts. */
export function say(dialog: SmsDialog, ...sayings: Saying[]): SmsAnswer {
  const { sms } = wordsIn(dialog.bahasa)
  return { dialog, jawab: sayings.map((saying) => sms[saying]).join(' ') }
}

const CUT = '..'

/** One SMS that reads `parts` back in the `{isi}` of `frame`, then asks `question`. The longest parts are cut to fit. */
export function readBack(frame: string, parts: readonly string[], question: string): string {
  const compose = (isi: string): string => `${fill(frame, { isi })} ${question}`
  const room = SMS_SEPTETS - (countSeptets(compose('')) ?? 0)
  const plain = parts.filter(Boolean).map((part) => toGsm7(part.replace(/\s+/g, ' ').slice(0, SMS_SEPTETS)))
  const cutTo = (most: number): string =>
    plain.map((part) => (part.length > most ? part.slice(0, most - CUT.length) + CUT : part)).join(', ')
  let most = room
  while (most > CUT.length && (countSeptets(cutTo(most)) ?? 0) > room) most -= 1
  return compose(cutTo(most))
}
