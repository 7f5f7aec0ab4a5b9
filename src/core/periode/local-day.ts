import { DAY_MS, HOUR_MS } from '../../platform/lib/duration.ts'
import type { Act } from '../../platform/audit/act.ts'
import { zoneOf } from '../../platform/lib/local-time.ts'
import { dateOf } from './wib.ts'

const HOURS_AHEAD = { WIB: 0, WITA: 1, WIT: 2 }
/** A visit from longer ago is a mistyped year or a wrong clock, and tells nothing of today. */
const OLDEST_VISIT_DAYS = 180

interface Moment {
  now: Date
  actor: Pick<Act['actor'], 'kabkota'>
}

/** Today where the actor is, for the day on which something happened. Legal limits count in WIB. */
export function todayOf({ now, actor }: Moment): string {
  return dateOf(new Date(now.getTime() + HOURS_AHEAD[zoneOf(actor.kabkota).label] * HOUR_MS))
}

/** Why a visit can't have been on this day, as the key of a field's message; null when it can. */
export function findVisitDayFault(act: Moment, tanggal: string): string | null {
  if (tanggal > todayOf(act)) return 'galat.belum_terjadi'
  const oldest = new Date(act.now.getTime() - OLDEST_VISIT_DAYS * DAY_MS)
  return tanggal < dateOf(oldest) ? 'galat.terlalu_lama' : null
}
