import { addPeriode, readPeriode } from '../../core/periode/wib.ts'

/** A month or a quarter in an address. */
export const PERIODE_PATTERN = '^2[0-9]{3}-(0[1-9]|1[0-2]|T[1-4])$'

export function isTriwulan(periode: string): boolean {
  return /^\d{4}-T[1-4]$/.test(periode)
}

/** The quarter of a month: `2026-T4`. A quarter is its own. */
export function triwulanOf(periode: string): string {
  if (isTriwulan(periode)) return periode
  return `${periode.slice(0, 4)}-T${Math.ceil(readPeriode(periode).bulan / 3)}`
}

/** The three months of a quarter. */
export function monthsOf(triwulan: string): [string, string, string] {
  const first = addPeriode(`${triwulan.slice(0, 4)}-01`, 3 * (Number(triwulan.at(-1)) - 1))
  return [first, addPeriode(first, 1), addPeriode(first, 2)]
}

/** The month with which a month or a quarter ends. */
export function lastMonthIn(periode: string): string {
  return isTriwulan(periode) ? monthsOf(periode)[2] : periode
}

/** The newest quarter that is over when this month or quarter is. */
export function finishedTriwulan(periode: string): string {
  return triwulanOf(addPeriode(lastMonthIn(periode), -2))
}

export function addTriwulan(triwulan: string, steps: number): string {
  return triwulanOf(addPeriode(lastMonthIn(triwulan), 3 * steps))
}

/** Whose funnel is counted with a quarter: the people proposed two quarters before have all had 180 days by its end. */
export function cohortOf(triwulan: string): string {
  return addTriwulan(triwulan, -2)
}
