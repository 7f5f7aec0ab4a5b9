import { sumBy } from '../../../../src/platform/lib/sum.ts'
import { priceOf, SEMBAKO, UNKNOWN_QUARTER } from '../price.ts'
import { monthAt, type Program } from '../story.ts'
import { type History, type Home, periodOf } from './tale.ts'

/** What a ministry on the installation publishes for Sembako. */
export const NEW_RATE = { periode: monthAt(3), jumlah: 250_000 }
/** A quarter of the cheapest component: the most that a place keeps which has none left. */
const KEPT = 225_000

/** Rupiah. The two differ only where the rules leave the amount open. */
export interface Range {
  least: number
  most: number
}

export interface Period {
  program: Program
  /** Its first month. */
  periode: string
  hasMinistry: boolean
}

export function rateIn(periode: string, hasMinistry: boolean): number {
  return hasMinistry && periode >= NEW_RATE.periode ? NEW_RATE.jumlah : SEMBAKO
}

/** What all families of a story are owed for a period. */
export function computeOwed(history: History, { program, periode, hasMinistry }: Period): Range {
  const months = [...history]
    .filter(([month]) => periodOf(program, month) === periode)
    .map(([month, all]): [string, Home[]] => [month, all.filter(({ aid }) => aid.has(program))])
  if (program === 'PKH') return priceQuarter(months, hasMinistry)
  const owed = sumBy(months, ([, { length }]) => length * rateIn(periode, hasMinistry))
  return { least: owed, most: owed }
}

/** The first month sets the price. A family that appears later can add only members whom nobody has counted. */
function priceQuarter(months: readonly [string, Home[]][], hasMinistry: boolean): Range {
  const range = { least: 0, most: 0 }
  const families = new Set<Home['family']>()
  const counted = new Set<string>()
  for (const [at, [month, homes]] of months.entries())
    for (const { family, members } of homes) {
      if (families.has(family)) continue
      families.add(family)
      const fresh = members.filter(({ nama }) => !counted.has(nama))
      for (const { nama } of members) counted.add(nama)
      const isNewPlace = homes.length > (months[at - 1]?.[1].length ?? 0)
      // without amounts, nobody here knows which members the ministry has counted
      const price = hasMinistry ? priceOf(month, fresh) / 4 : Number(isNewPlace) * UNKNOWN_QUARTER
      const keeps = hasMinistry && isNewPlace && priceOf(month, members) === 0
      range.least += at === 0 ? price : 0
      range.most += keeps ? KEPT : price
    }
  return range
}
