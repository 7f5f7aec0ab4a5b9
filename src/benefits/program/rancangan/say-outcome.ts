import { formatAngka, formatPeriode, formatTanggal } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, formatText, textOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Decision } from './outcome.ts'
import type { Rancangan } from './rancangan-store.ts'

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

export function sayNumbers(bahasa: Bahasa, { angka }: Decision): string[] {
  return angka.map(({ arti, nilai }) => `${sayMeaning(bahasa, arti)}: ${formatAngka(bahasa, nilai)}`)
}

/** What a draft would change, one number a line. */
export function sayProposedChange(bahasa: Bahasa, { angka, angka_baru }: Rancangan): string[] {
  if (angka.length === 0) return angka_baru.split('\n')
  return angka.map(({ arti, dari, menjadi }) =>
    formatText(bahasa, 'rancangan.ubahan', {
      arti: sayMeaning(bahasa, arti),
      dari: formatAngka(bahasa, dari),
      menjadi: formatAngka(bahasa, menjadi),
    }),
  )
}

const MEANINGS = ['peringkat', 'bulan', 'hamil', 'usia_dini', 'disabilitas', 'lansia'] as const

/** Programmes' files word their numbers in Indonesian. What the catalogue does not have stays so. */
function sayMeaning(bahasa: Bahasa, arti: string): string {
  const translate = (text: string): string => {
    const known = MEANINGS.find((key) => textOf('id', `rancangan.arti.${key}`) === text)
    return known ? textOf(bahasa, `rancangan.arti.${known}`) : text
  }
  const component = /^rupiah setahun untuk (.+)/.exec(arti)?.[1]
  return component
    ? formatText(bahasa, 'rancangan.arti.setahun', { nama: translate(component) })
    : translate(arti)
}
