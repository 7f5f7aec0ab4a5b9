import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { dateOf, lastOf, nextPeriode, startOfDate } from '../../../core/periode/wib.ts'
import { standsSql } from '../../../core/perkara/undo/standing.ts'

/** A finished month of one regency, as it is counted. */
export interface Month {
  kode_kabkota: string
  periode: string
  /** When it is counted, and when the month before was; null: that one never was. */
  dihitung: Date
  dihitung_lalu: Date | null
  /** Only the places and payments of these people and families are needed. */
  holders?: readonly string[]
  /** It was published by the first definitions, and its cases are wanted. */
  isFormer?: boolean
}

/**
 * The things that indicators count, one row each: `program` ('' for none), `kode_desa`, whom it is about (`individu_id`, `keluarga_id`,
 * `perkara_id`; each may be null), and the columns that the indicators ask for. The figure and the cases behind it read the same rows.
 */
export type Rows = (act: Act, month: Month) => RawBuilder<unknown> | Promise<RawBuilder<unknown>>

/** What each `Rows` has returned for one month. */
export type Sources = Map<Rows, RawBuilder<unknown>>

/** People and families, as `pemilik_id`, among whom all of a list's rows are. It is cheaper than the rows themselves. */
export type Candidates = (act: Act, month: Month) => RawBuilder<unknown>

export function startOf({ periode }: Pick<Month, 'periode'>): Date {
  return startOfDate(`${periode}-01`)
}

export function endOf({ periode }: Pick<Month, 'periode'>): Date {
  return startOfDate(`${nextPeriode(periode)}-01`)
}

export function lastDayOf(periode: string): string {
  return dateOf(lastOf(endOf({ periode })))
}

/** A time lies in the month. */
export function inMonth(month: Month, at: RawBuilder<unknown>): RawBuilder<unknown> {
  return sql`${at} >= ${startOf(month)} and ${at} < ${endOf(month)}`
}

/** A day lies in the month, or before it and was recorded too late for its own: a figure is never counted again, and nothing is lost. */
export function countsIn(
  month: Month,
  day: RawBuilder<unknown>,
  recorded: RawBuilder<unknown>,
): RawBuilder<unknown> {
  const isLate = month.dihitung_lalu === null ? sql`false` : sql`${recorded} > ${month.dihitung_lalu}`
  return sql`${day} <= ${lastDayOf(month.periode)}::date and ${recorded} <= ${month.dihitung}
    and (${day} >= ${`${month.periode}-01`}::date or ${isLate})`
}

/** Also filters on kode_desa: the indexes that find a regency's people and cases start with the village. */
export function within({ kode_kabkota }: Pick<Month, 'kode_kabkota'>, table: string): RawBuilder<unknown> {
  return sql`${sql.ref(`${table}.kode_kabkota`)} = ${kode_kabkota}
    and ${sql.ref(`${table}.kode_desa`)} between ${`${kode_kabkota}000000`} and ${`${kode_kabkota}999999`}`
}

/** For `with recursive`: `lebur` has each merged record with the one that it leads to in the end, `akar`. */
export function mergedSql(month: Month): RawBuilder<unknown> {
  return sql`
    menunjuk as (
      select i.individu_id, i.digabung_ke as akar, i.created_at from individu i
      where i.kode_kabkota = ${month.kode_kabkota} and i.digabung_ke is not null
      union all
      select m.individu_id, i.digabung_ke, m.created_at from menunjuk m
      join individu i on i.individu_id = m.akar and i.kode_kabkota = ${month.kode_kabkota}
      where i.digabung_ke is not null
    ), lebur as materialized (
      select m.* from menunjuk m where not exists (select from menunjuk n where n.individu_id = m.akar))`
}

/** Step `e` was not taken back, by itself or with a recorded answer: nobody decided that. */
export const STANDS = sql`${standsSql()} and not exists (select from peristiwa t
  where t.perkara_id = e.perkara_id and t.kode_kabkota = e.kode_kabkota and t.urutan = e.urutan + 1
    and t.tindakan = 'takeBackDecision')`
