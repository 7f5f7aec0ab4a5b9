import { sql } from 'kysely'
import { executorOf, type Reader } from './find-indikator.ts'
import { DEFINISI } from './indikator.ts'
import { lastMonthIn } from './triwulan.ts'

/** There are such months or quarters, and all were counted by the first definitions. */
export async function areFormer(from: Reader, periods: readonly string[]): Promise<boolean> {
  return (await findDefinisi(from))(periods) === 1
}

/** The newest definitions by which any of some months or quarters was counted; of none, today's. */
export type DefinisiOf = (periods: readonly string[]) => number

export async function findDefinisi(from: Reader): Promise<DefinisiOf> {
  const { rows } = await sql<{ periode: string; definisi: number }>`
    select periode, definisi from indikator_definisi()`.execute(executorOf(from))
  const known = new Map(rows.map(({ periode, definisi }) => [periode, definisi]))
  return (periods) =>
    Math.max(0, ...new Set(periods.map((one) => known.get(lastMonthIn(one)) ?? DEFINISI))) || DEFINISI
}
