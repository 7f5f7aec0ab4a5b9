import { dateOf, periodeOf } from '../../../../core/periode/wib.ts'
import type { OwnCase } from '../own-case.ts'

/** The case without its other days that are over, and without its month if that is over while the case is open. */
export function dropPast(now: Date, own: OwnCase, isOpen: boolean): OwnCase {
  const isPastEnd = own.end instanceof Date && dateOf(own.end) < dateOf(now)
  return {
    ...own,
    isPastMonth: isOpen && own.periode < periodeOf(now),
    ...(isPastEnd && { end: null, due: null, isLate: true }),
  }
}
