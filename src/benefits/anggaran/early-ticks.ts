import { listRounds } from '../../core/kepesertaan/anggaran.ts'
import { dateOf, periodeOf } from '../../core/periode/wib.ts'
import type { State } from './own-anggaran.ts'
import type { Payable } from './read-payable.ts'
import { findPayment } from './say-payable.ts'

/**
 * Whether a tick is dated before its round was opened. For a living payee such a date is ordinary in unplanned aid, and from
 * the first month on of a round that was entered after its months.
 */
export function isEarlyTick({ anggaran, opened }: State, one: Payable, tanggal: string): boolean {
  const waktu = opened.find(({ periode }) => periode === one.periode)?.waktu
  if (!waktu || tanggal >= dateOf(waktu)) return false
  // a correction that keeps the stored date keeps its doubt
  const stored = one.standing === 'settled' ? findPayment(one) : undefined
  if (stored?.tanggal === tanggal) return stored.tanggal_ragu === 'dini'
  const last = listRounds(anggaran)[one.tahap - 1]?.at(-1) ?? one.periode
  const isPastRound = last < periodeOf(waktu) && tanggal >= `${one.periode}-01`
  return !(anggaran.mendadak || isPastRound) || one.withheld === 'meninggal'
}
