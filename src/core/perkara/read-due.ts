import type { Act } from '../../platform/audit/act.ts'
import { closeOf, periodeTujuan } from '../periode/periode.ts'
import { lastOf } from '../periode/wib.ts'
import type { Perkara } from './perkara-store.ts'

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

/** Statuses before the regent signs the letter. */
export const BEFORE_LETTER: readonly string[] = ['layak', 'menunggu_pengesahan']

/**
 * A case that waits for the regent's letter waits at most until the month's `pengesahan` window closes. Who became eligible
 * after that, for example by an appeal, comes into the next month's letter.
 */
export function findShownDue(
  { now }: Pick<Act, 'now'>,
  { status, periode, tenggat }: Pick<Perkara, 'status' | 'periode' | 'tenggat'>,
): Date | null {
  if (!BEFORE_LETTER.includes(status)) return tenggat
  const next = periodeTujuan('pengesahan', now)
  return closeOf('pengesahan', status === 'layak' && next > periode ? next : periode)
}
