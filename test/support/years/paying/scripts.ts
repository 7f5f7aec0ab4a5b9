import { Random } from '../../../../src/demo/simulasi/random.ts'
import { type Cast, HUSBAND, WIFE } from '../populate.ts'
import { aided, PUPIL, SUITOR, TODDLER } from '../scripts.ts'
import { monthAt } from '../story.ts'
import { type Calendar, type Habit, HABITS, type Side, SIDES } from './areas.ts'
import type { HAPPENINGS } from './happenings.ts'
import { periodOf } from './tale.ts'

export type HappeningName = keyof typeof HAPPENINGS

/** What will happen to a family and its money. Months count from 0, which is November. */
export interface PayingScript {
  title: string
  /** They live in the bank's village. */
  family: Cast
  /** Where the man lives whom she marries, if not there too. */
  suitorAt?: Side
  /** On the first of the month. */
  events: Readonly<Record<number, HappeningName>>
  /** Between the month's first downloads and its late ones. */
  between?: Readonly<Record<number, HappeningName>>
  /** Scripts with the same calendar share their villages. */
  calendar?: Calendar
  /** The state pays the first member's health insurance. */
  isInsured?: boolean
  /** By programme and period, with the ministry: rupiah worked out by hand, which check the judge itself. */
  owed?: Readonly<Record<string, number>>
}

export const MOTHER = aided(WIFE, TODDLER)
export const COUPLE = aided(WIFE, HUSBAND, TODDLER)
/** She heads the family, and so is its payee. */
export const HER_HOUSE = aided(WIFE, SUITOR, TODDLER)
export const ALONE: Cast = { members: [WIFE], desil: 2, aid: ['BPNT'] }
export const MOVE = 'they move to the other payer’s district'

/** Months in a row; in those with null nothing happens. */
type Episode = readonly (HappeningName | null)[]

/** These leave the family as it was, so anything can follow. */
const OPENINGS: readonly Episode[] = [
  [MOVE],
  [MOVE, MOVE],
  ['she did not get last month’s Sembako'],
  ['three months will be reported in one sum', null, null],
]
const OF_ALL: readonly Episode[] = [[MOVE], ['she is sealed'], ['they move to another regency']]
const OF_PARENTS: readonly Episode[] = [
  ['she gives birth', 'the birth is taken back'],
  ['she gives birth', null, 'the birth is taken back'],
  ['she gives birth', MOVE],
]
const OF_SINGLES = (
  ['she marries into a family with aid', 'she marries into a family without aid'] as const
).flatMap((wedding): Episode[] => [
  [wedding],
  [wedding, 'the marriage is taken back'],
  [wedding, null, 'the marriage is taken back'],
])
const OF_COUPLES: readonly Episode[] = [
  ['she divorces'],
  ['she divorces', MOVE],
  ['she gives birth', 'she divorces'],
  ['another adult leaves'],
  ['the payee dies'],
  [null, 'a child died before last month'],
]
const OF_LONERS: readonly Episode[] = [
  [null, 'the payee died before last month'],
  ['the payee dies', 'she turns out to be alive'],
  ['the payee dies', null, 'she is alive, and her arrears are called paid'],
]
const KINDS: readonly [Cast, readonly Episode[]][] = [
  [MOTHER, [...OF_ALL, ...OF_PARENTS, ...OF_SINGLES]],
  [aided(WIFE, HUSBAND, TODDLER, PUPIL), [...OF_ALL, ...OF_PARENTS, ...OF_COUPLES]],
  [HER_HOUSE, [...OF_ALL, ['she is sealed'], ['another adult leaves'], ['the payee dies']]],
  [ALONE, [...OF_ALL, ...OF_LONERS]],
]
const STORIES_A_SEED = 8

/** Nothing happens in the last month, so that whatever is owed can go out. */
export function drawPayingScripts(seed: number, months: number): PayingScript[] {
  const calendar = drawCalendar(new Random('calendar', seed), months)
  return Array.from({ length: STORIES_A_SEED }, (_, number) => {
    const random = new Random('paying', seed, number)
    const [family, endings] = random.pick(KINDS)
    const plot = [...(random.chance(0.6) ? random.pick(OPENINGS) : []), ...random.pick(endings)]
    const first = random.range(1, months - 1 - plot.length)
    const events: Record<number, HappeningName> = {}
    const between: Record<number, HappeningName> = {}
    for (const [at, name] of plot.entries()) {
      const when = (name === MOVE || name === 'she is sealed') && random.chance(0.4) ? between : events
      if (name) when[first + at] = name
    }
    const title = `seed ${seed}, family ${number}`
    return {
      title,
      family,
      events,
      between,
      calendar,
      suitorAt: random.pick(SIDES),
      isInsured: family === ALONE,
    }
  })
}

function drawCalendar(random: Random, months: number): Calendar {
  const calendar: Record<number, Partial<Record<Side, Habit>>> = {}
  for (let at = 1; at < months - 1; at += 1) {
    // a later list of the quarter must be there to pay it
    const endsQuarter = periodOf('PKH', monthAt(at + 1)) === monthAt(at + 1)
    const habits = HABITS.filter((one) => one !== 'PKH is only looked at' || !endsQuarter)
    for (const side of SIDES)
      if (random.chance(0.5)) calendar[at] = { ...calendar[at], [side]: random.pick(habits) }
  }
  return calendar
}
