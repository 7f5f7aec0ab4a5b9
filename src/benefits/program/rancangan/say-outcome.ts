import { formatAngka, formatPeriode, formatTanggal } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Decision } from './outcome.ts'

/** When a draft was decided, and whether that counts yet. Officers and the public read the same sentences. */
export function sayDecision(bahasa: Bahasa, decision: Decision): string {
  const { rancangan: kata } = wordsIn(bahasa)
  const { waktu, mulai, isUndated, isEarly, reason, heldUntil } = decision
  const when = {
    tanggal: formatTanggal(bahasa, dateOf(waktu)),
    bulan: formatPeriode(bahasa, mulai.slice(0, 7)),
  }
  return [
    fill(isUndated ? kata.tanpaTanggal : kata.diputuskan, when),
    isEarly && kata.dini,
    isEarly && reason === null && kata.tanpaSebab,
    heldUntil && fill(kata.ditahan, { tanggal: formatTanggal(bahasa, heldUntil) }),
  ]
    .filter(Boolean)
    .join(' ')
}

/** In Indonesian, as programmes' files word them. */
export function sayNumbers({ angka }: Decision): string[] {
  return angka.map(({ arti, nilai }) => `${arti}: ${formatAngka('id', nilai)}`)
}
