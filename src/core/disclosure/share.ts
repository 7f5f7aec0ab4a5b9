import { sumBy } from '../../platform/lib/sum.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import type { Bahasa } from '../../platform/lib/words/words.ts'
import { SMALLEST } from './small-cells.ts'

/** The least and the most that an exact count can be. */
export type Span = readonly [least: number, most: number]

/** What published numbers prove about the exact counts of a share: its part, the rest of its whole, and the whole. */
export interface Bounds {
  part: Span
  rest: Span
  whole: Span
}

/** A published share. The truth lies from `bawah` to `atas`. `nilai` is within `margin` points of it, or else two; null: no one number is. */
export interface Share {
  nilai: number | null
  bawah: number
  atas: number
  /** Only of perturbed counts. */
  margin?: number
  /** Its part or its rest is hidden, so it may be none or all. It has no `nilai`, and is said as its bound. */
  isOneSided?: boolean
}

/** Counts that cell keys perturbed are odd, and those of earlier months whole tens. */
export function isPerturbed({ bagian, dari }: { bagian: number | null; dari: number }): boolean {
  return (bagian || dari) % 2 === 1
}

/** The most that rounding down to tens takes away. */
export const ROUNDING = SMALLEST - 1

/** Percentage points. */
const TOLERANCE = 2

/**
 * The share of two published counts, for each hundred or thousand. Every published share comes from here. It reads nothing exact, so
 * it reveals nothing that the counts and their rule of rounding don't.
 */
export function shareOf(bagian: number, dari: number, bounds = boundsOf(bagian, dari), per = 100): Share {
  const { part, rest, whole } = bounds
  const low = per * leastShare(part, rest, whole)
  const high = per * (1 - leastShare(rest, part, whole))
  const nilai = roundShare((per * bagian) / dari, per)
  const isNear = Math.max(nilai - low, high - nilai) <= (TOLERANCE * per) / 100 + NOISE
  return {
    nilai: bagian > 0 && isNear ? nilai : null,
    bawah: Math.floor(low + NOISE),
    atas: Math.ceil(high - NOISE),
  }
}

/** Floating point must not turn 30 into 31. */
const NOISE = 1e-9

function leastShare(own: Span, other: Span, whole: Span): number {
  const least = Math.max(own[0], whole[0] - other[1])
  return least === 0 ? 0 : least / Math.min(least + other[1], whole[1])
}

/** A share that is neither none nor all is not rounded to either. */
export function roundShare(exact: number, per = 100): number {
  if (exact < 1) return Number(exact.toPrecision(1))
  return exact >= per ? per : Math.min(per - 1, Math.round(exact))
}

/** A range of more points than this says too little to be shown. */
const WIDEST = 50

/** A share in percent, unless its group is too small to say anything. */
export function quotable(share: Share): Share | null {
  return share.atas - share.bawah > WIDEST ? null : share
}

/** "28%", "≤11%", "≥79%" or "76–100%"; without the unit for a share of a thousand. */
export function formatShare(bahasa: Bahasa, share: Share, unit = '%'): string {
  const { nilai, bawah, atas } = share
  if (share.isOneSided) return (bawah === 0 ? `≤${atas}` : `≥${bawah}`) + unit
  return formatSpan(bahasa, nilai === null ? [bawah, atas] : [nilai, nilai]) + unit
}

/** "30–39", or one number where both ends are the same. */
export function formatSpan(bahasa: Bahasa, span: Span): string {
  return [...new Set(span)].map((one) => formatAngka(bahasa, one)).join('–')
}

/** The bounds of a part and its whole that were each rounded down by up to `lost`. */
export function boundsOf(bagian: number, dari: number, lost = ROUNDING): Bounds {
  return boundSpans([bagian, bagian + lost], [dari, dari + lost])
}

/** The bounds of a part and its whole about which nothing else is known. */
export function boundSpans(part: Span, whole: Span): Bounds {
  return {
    part: [part[0], Math.min(part[1], whole[1])],
    rest: [Math.max(0, whole[0] - part[1]), Math.max(0, whole[1] - part[0])],
    whole,
  }
}

/** The bounds of a part and a rest that were rounded apart. */
export function boundApart(part: Span, rest: Span): Bounds {
  return { part, rest, whole: addSpans([part, rest]) }
}

/** What a sum of so many `counts` can be, if each was rounded down. */
export function tensOf(shown: number, counts = 1): Span {
  return [shown, shown + ROUNDING * counts]
}

export function addSpans(all: readonly Span[]): Span {
  return [sumBy(all, ([least]) => least), sumBy(all, ([, most]) => most)]
}

/** The bounds of several shares taken together, as of three months or of some regencies. */
export function addBounds(all: readonly Bounds[]): Bounds {
  const add = (name: keyof Bounds) => addSpans(all.map((one) => one[name]))
  return { part: add('part'), rest: add('rest'), whole: add('whole') }
}
