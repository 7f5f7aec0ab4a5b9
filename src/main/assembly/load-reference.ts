import type pg from 'pg'
import { loadHolidays } from '../../core/periode/holidays.ts'
import { loadCalendar } from '../../core/periode/load-calendar.ts'
import { loadSteps } from '../../core/perkara/load-steps.ts'
import { loadWilayahTable } from '../../core/wilayah/wilayah-store.ts'
import { KINDS } from './features.ts'

/** Loads the reference data that every database needs: regions, steps, the calendar. Fast when nothing has changed. */
export async function loadReference(owner: pg.Client): Promise<void> {
  await loadWilayahTable(owner)
  await loadSteps(
    owner,
    KINDS.flatMap(({ acts }) => acts),
  )
  await loadCalendar(owner)
  await loadHolidays(owner)
}
