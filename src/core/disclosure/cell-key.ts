import { createHmac, type KeyObject } from 'node:crypto'
import type { Bounds, Span } from './share.ts'
import { SMALLEST } from './small-cells.ts'

// The cell key method (Thompson, Broadfoot and Elazar 2013; R's cellKey). Its perturbation table here is unbiased random rounding to
// 9, 13, 17 and so on. With noise of any size, 20 women among 21 people would prove that 1 to 7 are men: the same people get the same
// number. Numbers that differ by four leave room for ten.

/** An exact count with its cell key, the sum of its records' keys. Never published. */
export interface Tally {
  count: number
  key: number
}

/** A published count, and what the exact one can be. `shown` is odd, or 0 where it is hidden. */
export interface Perturbed {
  shown: number
  span: Span
}

export const NOBODY: Tally = { count: 0, key: 0 }
/** Keys are added modulo this. */
export const KEYS = 2 ** 31
/** The distance between published counts. The noise is smaller. */
export const STEP = 4

const NINE = SMALLEST - 1
/** The most that a hidden count can be by the usual step. */
export const MOST_HIDDEN = NINE + STEP - 1

/** The same records always get the same result. Another `draw` is independent of the first. */
export function perturb(secret: KeyObject, { count, key }: Tally, draw = 0, step = STEP): Perturbed {
  const above = Math.max(0, count - NINE) % step
  const isUp = above > 0 && hashOf(secret, `${count} ${key} ${draw}`) % step < above
  const shown = count - above + (isUp ? step : 0)
  if (shown < SMALLEST) return { shown: 0, span: [0, NINE + step - 1] }
  return { shown, span: [shown - step + 1, shown + step - 1] }
}

/** The published counts that have these bounds by the usual step; null for any others, as those of tens. */
export function findPerturbed(bounds: Bounds): { bagian: number; dari: number } | null {
  const [part = 0, rest = 0, whole = 0] = [bounds.part, bounds.rest, bounds.whole].map(([least, most]) =>
    most - least === 2 * (STEP - 1) ? least + STEP - 1 : 0,
  )
  if (part && rest) return { bagian: part, dari: part + rest }
  return whole ? { bagian: bounds.part[0] === 0 ? 0 : whole, dari: whole } : null
}

/** A secret number below `KEYS`. Of a record's id it is a record key. */
export function hashOf(secret: KeyObject, text: string): number {
  return createHmac('sha256', secret).update(text).digest().readUInt32BE() % KEYS
}

export function addTallies(all: readonly Tally[]): Tally {
  return all.reduce((a, b) => ({ count: a.count + b.count, key: (a.key + b.key) % KEYS }), NOBODY)
}

/** The records of `whole` that are not in `part`. */
export function subtractTally(whole: Tally, part: Tally): Tally {
  return { count: whole.count - part.count, key: (whole.key - part.key + KEYS) % KEYS }
}
