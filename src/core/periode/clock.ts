import { DAY_MS } from '../../platform/lib/duration.ts'
import { isOpen, type Place, closeOf } from './periode.ts'
import { dateOf, nextPeriode, periodeOf, startOfDate } from './wib.ts'
import { zoneOfReader } from '../../platform/lib/local-time.ts'
import { bahasaShown, noteEnglish, say } from '../../platform/lib/language.ts'
import { formatMoment } from '../../platform/lib/words/format.ts'

/** From this number of days on, the deadline is highlighted. */
const SOON_DAYS = 3

/** The deadline for cases in this month's letter, as text. The letter itself has the same deadline or a later one. */
export function tellClock(now: Date, tempat: Place): { text: string; isSoon: boolean } {
  const periode = periodeOf(now)
  const open = (['usulan', 'pengesahan'] as const).filter((kegiatan) => isOpen(kegiatan, now, tempat))
  const [first] = open
    .map((kegiatan) => ({ kegiatan, end: closeOf(kegiatan, periode, tempat) ?? now }))
    .toSorted((a, b) => a.end.getTime() - b.end.getTime())
  if (!first) {
    const start = startOfDate(`${nextPeriode(periode)}-01`)
    return { text: say('jam.buka_lagi', { kapan: formatDay(start) }), isSoon: false }
  }
  const last = new Date(first.end.getTime() - 60_000)
  const days = daysUntil(now, last)
  const values = { jendela: first.kegiatan, kapan: formatMinute(last), hari: days }
  return { text: say(days === 0 ? 'jam.hari_ini' : 'jam.tutup', values), isSoon: days <= SOON_DAYS }
}

/** Number of calendar days from now until then; negative for the past. */
export function daysUntil(now: Date, then: Date): number {
  return (Date.parse(dateOf(then)) - Date.parse(dateOf(now))) / DAY_MS
}

const DAY = { day: 'numeric', month: 'short' } as const
const DAY_AND_YEAR = { ...DAY, year: 'numeric' } as const
const HALF_YEAR_MS = 183 * DAY_MS
const MINUTE = { ...DAY, hour: '2-digit', minute: '2-digit' } as const

/** "17 Des" */
export function formatDay(at: Date): string {
  return noteEnglish(formatMoment(bahasaShown(), at, DAY))
}

/** A day that is read beside an earlier one. Half a year later it gets its year, or it would seem to come first. */
export function formatDayAfter(at: Date, earlier: Date): string {
  if (at.getTime() - earlier.getTime() < HALF_YEAR_MS) return formatDay(at)
  return noteEnglish(formatMoment(bahasaShown(), at, DAY_AND_YEAR))
}

/** "17 Des, 23.59 WIB", or for an officer in Papua "18 Des, 01.59 WIT". */
export function formatMinute(at: Date): string {
  const { timeZone, label } = zoneOfReader()
  return noteEnglish(`${formatMoment(bahasaShown(), at, { ...MINUTE, timeZone })} ${label}`)
}
