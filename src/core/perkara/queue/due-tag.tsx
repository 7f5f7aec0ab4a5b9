import { say } from '../../../platform/lib/language.ts'
import { daysUntil } from '../../periode/clock.ts'
import { lastOf } from '../../periode/wib.ts'
import { isLate } from '../../work/read-work.ts'

/** The remaining days, or how late the case is. */
export function Due({ tenggat, now }: { tenggat: Date; now: Date }) {
  const hari = daysUntil(now, lastOf(tenggat))
  if (hari < 0) return <span class="tag bad">{say('terlambat', { hari: -hari })}</span>
  if (isLate({ due: tenggat }, now)) return <span class="tag bad">{say('pertolongan.terlambat')}</span>
  if (hari === 0) return <span class="tag warn">{say('hari_ini')}</span>
  return <span class="tag">{say('hari_lagi', { hari })}</span>
}
