import type { Problem } from '../../../platform/lib/problem.ts'
import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'

/** Why a ticket's lock has refused: its slip has no case yet, or there were too many attempts. */
export function sayUnopened(bahasa: Bahasa, { code }: Problem): string {
  const { sms } = wordsIn(bahasa)
  return code === 'tiket.belum_tercatat' ? sms.slip : sms.cek.coba_lagi
}
