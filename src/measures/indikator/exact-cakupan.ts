import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { withPlan } from '../../platform/db/plans.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { UNKNOWN } from '../bnba/conditions.ts'
import { askedBy, type Filter, mayAsk } from '../bnba/filter.ts'
import { INSURANCE, listReceivable } from '../bnba/programs.ts'
import { walkStretches } from '../bnba/stretches.ts'
import type { Count } from '../bnba/totals.ts'
import { findCakupanRows, POOREST } from './rows/cakupan-rows.ts'
import { OLD, type Rentan } from '../../benefits/program/facts/vulnerable-groups.ts'

/** How a list asks for everybody and for each group. None asks for a customary community, so that has no exact figure. */
const LISTS: readonly (readonly [Rentan | '', Filter['conditions']])[] = [
  ['', {}],
  ['lansia', { umur_dari: [String(OLD)] }],
  ['disabilitas', { disabilitas: ['ya'] }],
  ['kepala_perempuan', { jenis_kelamin: ['P'], kepala_keluarga: ['ya'] }],
  ['belum_ber_nik', { nik: ['tidak'] }],
]

/** Who of a group receives aid and who does not. */
export interface ExactLine {
  kelompok: string
  ya: Count
  tidak: Count
  /** Those of `ya` who have nothing but health insurance. */
  onlyInsured: Count
}

interface Row {
  /** As a filter names it; null in the poorest deciles. */
  desil: string | null
  is_menerima: boolean
  is_disalurkan: boolean
  jumlah: number[]
}

/** Today's coverage in the place of a filter, for the groups that this officer may list. One pass gives the totals of all their lists. */
export async function countExactCakupan(
  act: Act,
  place: Filter,
): Promise<Record<'cakupan' | 'cakupan_tanpa_desil', ExactLine[]>> {
  const lists = LISTS.filter(([, conditions]) =>
    askedBy({ conditions }).every(([key, values]) => mayAsk(act.actor, key, values)),
  )
  const groups = lists.map(([kelompok]) => kelompok)
  const rows = await withScope(act, SCOPE.publicList, () => countRows(act, place, groups))
  const paid = listReceivable(act.actor).filter((kode) => kode !== INSURANCE)
  const linesOf = (own: readonly Row[], desil: readonly string[]): ExactLine[] =>
    lists.map(([kelompok, conditions], at) => {
      const count = (isIn: (row: Row) => boolean, aid: Filter['conditions']): Count => ({
        total: sumBy(own.filter(isIn), (row) => row.jumlah[at] ?? 0),
        filter: { ...place, conditions: { ...conditions, desil, ...aid } },
      })
      return {
        kelompok,
        ya: count((row) => row.is_menerima, { bantuan: ['ya'] }),
        tidak: count((row) => !row.is_menerima, { bantuan: ['tidak'] }),
        onlyInsured: count((row) => row.is_menerima && !row.is_disalurkan, {
          bantuan: ['ya'],
          tidak_menerima: paid,
        }),
      }
    })
  const { poor = [], unranked = [] } = Object.groupBy(rows, ({ desil }) => (desil ? 'unranked' : 'poor'))
  const poorest = Array.from({ length: POOREST }, (_, n) => String(n + 1))
  const ranks = new Set([UNKNOWN, ...unranked.flatMap(({ desil }) => desil ?? [])])
  return { cakupan: linesOf(poor, poorest), cakupan_tanpa_desil: linesOf(unranked, [...ranks].toSorted()) }
}

async function countRows(act: Act, place: Filter, groups: readonly (Rentan | '')[]): Promise<Row[]> {
  const counts = groups.map((one) => sql`count(*) filter (where ${sql.raw(one || 'true')})`)
  const found: Row[] = []
  for await (const stretch of walkStretches(act, place)) {
    const { rows } = await withPlan(act, stretch.isWide ? 'figures' : 'list', () =>
      findCakupanRows(act, stretch, groups.includes('disabilitas')),
    )
    const query = sql<Row>`
      select case when not is_miskin then coalesce(desil || '-' || desil_sampai, ${UNKNOWN}) end as desil, is_menerima, is_disalurkan,
        array[${sql.join(counts)}]::int[] as jumlah
      from (${rows}) r group by 1, 2, 3`
    found.push(
      ...(await withPlan(act, stretch.isWide ? 'listWhole' : 'listHashed', () => query.execute(act.tx))).rows,
    )
  }
  return found
}
