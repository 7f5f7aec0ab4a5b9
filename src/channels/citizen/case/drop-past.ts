import { dateOf, periodeOf } from '../../../core/periode/wib.ts'
import type { OwnCase } from './own-case.ts'

/** The case without its other days that are over, and without its month if that is over while the case is open. */
export function dropPast(now: Date, own: OwnCase, isOpen: boolean): OwnCase {
  const ahead = (day: string | null) => (day !== null && day >= dateOf(now) ? day : null)
  const isPastEnd = own.end instanceof Date && dateOf(own.end) < dateOf(now)
  return {
    ...own,
    isPastMonth: isOpen && own.periode < periodeOf(now),
    ...(isPastEnd && { end: null, due: null, isLate: true }),
    kelayakan: own.kelayakan && { ...own.kelayakan, jawab_sampai: ahead(own.kelayakan.jawab_sampai) },
    sanggahan: own.sanggahan && { ...own.sanggahan, jawab_sampai: ahead(own.sanggahan.jawab_sampai) },
  }
}
