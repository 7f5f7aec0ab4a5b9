import { lastOf } from '../periode/wib.ts'

// Pages and SMS never get a day or month that is over as a promise, so none of them can show it as one.

/** What a citizen may read about when the next step is due. */
export interface Due {
  due: Date | null
  isLate: boolean
}

/** `until` is the first late moment, so a step that is due by midnight is shown with the day before. A late step has no date. */
export function readDue(now: Date, until: Date | null): Due {
  const isLate = until !== null && until <= now
  return { due: until === null || isLate ? null : lastOf(until), isLate }
}

/** The holder may know that somebody still has to act. */
export function isWaiting({ due, isLate }: Due): boolean {
  return due !== null || isLate
}
