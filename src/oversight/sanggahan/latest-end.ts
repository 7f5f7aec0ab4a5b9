import { dueOf, isInWorkingDays } from '../../core/perkara/due.ts'
import type { Kind } from '../../core/perkara/steps.ts'

/** The longest way of an objection. */
const LONGEST = ['diajukan', 'disaring', 'menunggu_jawaban', 'menunggu_kunjungan', 'diverifikasi'] as const

/**
 * Until when an objection that was sent then has ended, if each step takes as long as it may. The same for all objections, so
 * that the day tells nothing about the other person.
 */
export function latestEndOf(rules: Kind['tempo'], created_at: Date): Date {
  return LONGEST.reduce((at, status) => {
    const tempo = rules[status]
    const longest = typeof tempo === 'object' ? Object.values(tempo)[0] : tempo
    if (isInWorkingDays(longest)) throw new RangeError(`${status} is counted in working days`)
    return longest === undefined ? at : dueOf(longest, at, '')
  }, created_at)
}
