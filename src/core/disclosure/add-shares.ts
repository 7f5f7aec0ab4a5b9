import { sumBy } from '../../platform/lib/sum.ts'
import { addBounds, type Bounds, boundSpans, boundsOf, ROUNDING, type Span } from './share.ts'
import { floorTens, SMALLEST } from './small-cells.ts'

/** A part and its whole. */
export interface Pair {
  bagian: number
  dari: number
}

/** A published pair, with what its exact counts can be. */
export interface Rounded extends Pair {
  batas: Bounds
}

/** A published pair that a total can be counted from. */
export interface Summand extends Rounded {
  /** Never published. */
  exact: Pair
  /** A part or a rest in it may be under ten, although its whole is not. */
  isDelicate: boolean
}

/** Exact counts, each rounded down to tens. */
export function floorPair(exact: Pair): Summand {
  const [bagian, dari] = [floorTens(exact.bagian), floorTens(exact.dari)]
  return { bagian, dari, batas: boundsOf(bagian, dari), exact, isDelicate: isNearSmall({ bagian, dari }) }
}

function isNearSmall({ bagian, dari }: Pair): boolean {
  return dari > 0 && (bagian === 0 || dari - bagian === SMALLEST)
}

/** The sum of published pairs. It reveals nothing new, but has lost what rounding took from each. */
export function addRounded(all: readonly Rounded[]): Rounded {
  return { ...addPairs(all), batas: addBounds(all.map(({ batas }) => batas)) }
}

/**
 * The total of some pairs, rounded once from their exact counts. `all` also has those that show nothing.
 *
 * A total tells how much rounding took from its summands together. Where that is nearly the most it can be, none of them is empty, and
 * one that shows 0 holds 1 to 9. Such a total is published as the next lower one, like that of floor-tree.ts, and its bounds cover both.
 * Every limit below depends on published numbers only.
 */
export function addExactly(all: readonly Summand[]): Summand {
  const shown = addRounded(all)
  const exact = addPairs(all.map((one) => one.exact))
  const count = (is: (one: Summand) => boolean) => all.filter(is).length
  const withoutOne = (summands: number) => floorTens(ROUNDING * Math.max(0, summands - 1))
  const limit = withoutOne(count(({ batas }) => batas.whole[1] > 0))
  const wholeOf = (dari: number) =>
    publishTaken([shown.dari, shown.batas.whole[1]], dari, (taken) => Math.min(taken, limit))
  const whole = wholeOf(exact.dari)
  const gained = whole[0] - shown.dari
  const isDelicate = all.some((one) => one.isDelicate)
  const withRest = count(({ bagian, dari }) => bagian < dari)
  // a part that gained more than its whole took it from the rests
  const most = Math.min(limit, whole[0] - shown.bagian, isDelicate ? gained + withoutOne(withRest) : limit)
  // a summand's part may be none also for a reader who takes those without a line for empty
  const seen = count(({ dari }) => dari > 0)
  const hasNone = all.some(({ bagian, dari }) => dari > 0 && bagian === 0)
  const part = publishTaken([shown.bagian, shown.batas.part[1]], exact.bagian, (taken) => {
    const own = Math.min(taken, most)
    return hasNone && own <= ROUNDING * seen ? Math.min(own, withoutOne(seen)) : own
  })
  // where the part proves that those without a line have somebody, the whole must leave room for ten of them
  const isProved =
    !isDelicate && withRest > 0 && part[0] <= shown.dari && part[0] - shown.bagian > ROUNDING * withRest
  const told: Span = isProved && gained <= SMALLEST ? [shown.dari, wholeOf(shown.dari + SMALLEST)[1]] : whole
  const pair = { bagian: part[0], dari: told[0] }
  return { ...pair, batas: boundSpans(part, told), exact, isDelicate: isDelicate || isNearSmall(pair) }
}

/** All counts that are published like `exact`. `publish` lowers the tens that rounding took from the summands, which are from `least` to `most` together. */
function publishTaken([least, most]: Span, exact: number, publish: (taken: number) => number): Span {
  let taken = floorTens(exact - least)
  const shown = publish(taken)
  // more than `most` comes only from a programme that nobody could expect
  const top = exact > most ? floorTens(exact) + ROUNDING : most
  while (least + taken + SMALLEST <= top && publish(taken + SMALLEST) === shown) taken += SMALLEST
  return [least + shown, Math.min(top, least + taken + ROUNDING)]
}

function addPairs(all: readonly Pair[]): Pair {
  return { bagian: sumBy(all, ({ bagian }) => bagian), dari: sumBy(all, ({ dari }) => dari) }
}
