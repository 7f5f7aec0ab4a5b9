import { sql } from 'kysely'
import { executorOf, type Reader } from './find-indikator.ts'
import { DEFINISI } from './indikator.ts'
import { lastMonthIn } from './triwulan.ts'

/** There are such months or quarters, and all were counted by the first definitions. */
export async function areFormer(from: Reader, periods: readonly string[]): Promise<boolean> {
  const { rows } = await sql<{ periode: string }>`
    select periode from indikator_definisi() where definisi < ${DEFINISI}`.execute(executorOf(from))
  const former = new Set(rows.map(({ periode }) => periode))
  return periods.length > 0 && periods.every((one) => former.has(lastMonthIn(one)))
}
