import { DAY_MS, HOUR_MS } from '../../platform/lib/duration.ts'
import { type DaysOff, dueAfterWorkingDays } from '../periode/holidays.ts'
import { jendelaFor, type WindowedKegiatan } from '../periode/periode.ts'
import { nextPeriode, startOfDate } from '../periode/wib.ts'

/**
 * When the next step is due after a case has reached a status: a number of days, `5w` working days, `24h` hours, the
 * close of the window that the next step needs, or the month's decision. A late case moves to the top of lists; lateness has no other
 * effect.
 */
export type DueRule = CalendarRule | WorkingRule
type CalendarRule = number | `${number}h` | 'close' | 'month'
type WorkingRule = `${number}w`

/**
 * The time until which the step is not late. `periode` is the month that the case belongs to, and `jendela` the window
 * that its next step needs.
 */
export function dueOf(
  tempo: CalendarRule,
  now: Date,
  periode: string,
  jendela: WindowedKegiatan | '' = '',
): Date {
  if (typeof tempo === 'number') return new Date(now.getTime() + tempo * DAY_MS)
  if (tempo === 'month') return startOfDate(`${nextPeriode(periode)}-01`)
  if (tempo === 'close') {
    const tutup = jendela === '' ? null : jendelaFor(jendela, periode)
    return tutup?.sampai ?? startOfDate(`${nextPeriode(periode)}-01`)
  }
  return new Date(now.getTime() + Number.parseInt(tempo, 10) * HOUR_MS)
}

/** The same for a rule in working days. */
export function workingDueOf(tempo: WorkingRule, now: Date, daysOff: DaysOff): Date {
  return dueAfterWorkingDays(now, Number.parseInt(tempo, 10), daysOff)
}

/** Does a due date depend on holidays? */
export function isInWorkingDays(tempo: DueRule | undefined): tempo is WorkingRule {
  return typeof tempo === 'string' && /^\d+w$/.test(tempo)
}

/** Is a step due within hours, because somebody waits for a doctor? Officers are told of such a case at once. */
export function isHourly(tempo: DueRule | undefined): boolean {
  return typeof tempo === 'string' && /^\d+h$/.test(tempo)
}
