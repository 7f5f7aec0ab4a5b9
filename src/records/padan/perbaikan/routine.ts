import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { dateOf, endOfDate, nextPeriode, periodeOf } from '../../../core/periode/wib.ts'

/** The initials `f` accept the difference of the case `p`. */
export const IS_INITIALLED = sql`f.perkara_id = p.perkara_id and f.urutan = p.urutan and f.kode_kabkota = p.kode_kabkota
  and f.tindakan in ('acceptMatch', 'acceptDifference')`

/** The civil registry agrees that `i`, the person of the case `p`, is who they say and lives. Nothing about them is secret. */
export const IS_ROUTINE = sql`i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
  and i.status_padan in ('padan_sebagian', 'belum_rekam') and i.status_hidup = 'hidup' and i.digabung_ke is null
  and i.protection_level = 'biasa' and p.jalur not in ('khusus', 'meninggal')`

/** The case `p` waits in the week's list, and so not in the second officer's queue. */
export function isInWeeklySql(tx: Act['tx']): RawBuilder<unknown> {
  return sql`(exists (select f.urutan from paraf f where ${IS_INITIALLED} and ${inRegency(tx, 'f')})
    and exists (select i.individu_id from individu i where ${IS_ROUTINE} and ${inRegency(tx, 'i')}))`
}

const FRIDAY = 5
const WEEK_DAYS = 7
/** An accepted proposal may yet be drawn for a quality check. That takes so long, and must end before the month does. */
const DAYS_TO_PASS = 8

/**
 * The end of the next Friday after the initials, but never later than the case's own deadline. A proposal is due in time
 * for this month's decision, and in the month's last days on the same day.
 */
export function weeklyDue({ jenis, waktu, tenggat }: { jenis: string; waktu: Date; tenggat: Date }): Date {
  const day = dateOf(waktu)
  const friday = addDays(day, (FRIDAY - new Date(day).getUTCDay() + WEEK_DAYS) % WEEK_DAYS || WEEK_DAYS)
  const inTime = addDays(`${nextPeriode(periodeOf(waktu))}-01`, -DAYS_TO_PASS - 1)
  const days = jenis === 'usulan' ? [friday, inTime > day ? inTime : day] : [friday]
  return new Date(Math.min(tenggat.getTime(), ...days.map((one) => endOfDate(one).getTime())))
}
