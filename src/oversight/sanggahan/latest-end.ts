import { dueOf } from '../../core/perkara/due.ts'
import { sanggahan } from './steps.ts'

/** The longest way of an objection. */
const LONGEST = ['diajukan', 'disaring', 'menunggu_jawaban', 'menunggu_kunjungan', 'diverifikasi'] as const

/**
 * Until when an objection that was sent then has ended, if each step takes as long as it may. The same for all objections, so
 * that the day tells nothing about the other person.
 */
export function latestEndOf(created_at: Date): Date {
  return LONGEST.reduce((at, status) => {
    const tempo = sanggahan.tempo[status]
    const longest = typeof tempo === 'object' ? Object.values(tempo)[0] : tempo
    return longest === undefined ? at : dueOf(longest, at, '')
  }, created_at)
}
