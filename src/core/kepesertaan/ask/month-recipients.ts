import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { dateOf, lastOf, nextPeriode, startOfDate } from '../../periode/wib.ts'
import { listsSql, receivesSql } from '../receives.ts'
import { lastListSql, registerLinesSql } from './list-lines.ts'

interface Month {
  kode_kabkota: string
  periode: string
  /** Only these people and families are needed. */
  holders?: readonly string[]
}

/**
 * Who counts as a recipient of a month, one row for each place: the month's decision. For health insurance, and where the ministry
 * decides elsewhere: what held on the month's last day.
 */
export function monthRecipientsSql({ luar }: Act, month: Month): RawBuilder<unknown> {
  const { kode_kabkota, periode } = month
  const asked = { kode_kabkota, periode, hari: dateOf(lastOf(startOfDate(`${nextPeriode(periode)}-01`))) }
  const places = receivesSql(asked)
  const receives = sql`r.status = 'ikut' and ${ofHolders(month, 'r')}`
  // naming the programmes spares sorting the insured twice
  const listed = sql`array(select program from (${listsSql(asked)}) l where starts_with(periode, ${periode}))`
  const whose = sql`coalesce(r.individu_id, r.keluarga_id) as pemilik_id, r.individu_id, r.keluarga_id, r.penerima_id`
  // by the literal 'PBI' the planner skips the insured where a caller asks for other programmes
  if (!luar.includes('kementerian'))
    return sql`
      select r.program, ${whose}, r.kode_desa from (${places}) r
      where ${receives} and starts_with(r.periode, ${periode}) and r.program = any (${listed})
      union all
      select 'PBI'::text, ${whose}, i.kode_desa from (${receivesSql({ ...asked, program: 'PBI' })}) r
      join ${holdersSql(month, 'individu')} i
        on i.individu_id = r.individu_id and i.kode_kabkota = r.kode_kabkota
      where ${receives} and r.periode is null and i.status_hidup = 'hidup'`
  return sql`
    select r.program, ${whose}, coalesce(r.kode_desa, k.kode_desa, i.kode_desa) as kode_desa from (${places}) r
    left join ${holdersSql(month, 'keluarga')} k
      on k.keluarga_id = r.keluarga_id and k.kode_kabkota = r.kode_kabkota and r.kode_desa is null
    left join ${holdersSql(month, 'individu')} i
      on i.individu_id = r.individu_id and i.kode_kabkota = r.kode_kabkota and r.kode_desa is null
    where ${receives} and (i.individu_id is null or i.status_hidup = 'hidup')`
}

/** A condition on a row of `receivesSql`: it is of a kind that `monthRecipientsSql` counts. */
export function countsForMonthSql({ luar }: Act): RawBuilder<unknown> {
  return luar.includes('kementerian') ? sql`true` : sql`(periode is not null or program = 'PBI')`
}

/** Who counts as in the register in a month, as `individu_id` and `kode_desa`. That is no aid. */
export function registeredSql({ luar }: Act, month: Omit<Month, 'holders'>): RawBuilder<unknown> {
  const { kode_kabkota, periode } = month
  if (!luar.includes('kementerian'))
    return sql`
      select individu_id, kode_desa from (${registerLinesSql(kode_kabkota)}) l
      where periode = ${monthListSql(month)} and is_registered`
  return sql`
    select individu_id, kode_desa from individu
    where kode_kabkota = ${kode_kabkota} and terdaftar_sejak < ${nextPeriode(periode)}
      and status_hidup = 'hidup' and digabung_ke is null`
}

/** The `periode` of the month's list, or of the ministry's last correction of it. */
export function monthListSql({ kode_kabkota, periode }: Month): RawBuilder<unknown> {
  const isOfMonth = sql`periode >= ${periode} and periode < ${nextPeriode(periode)}`
  return sql`coalesce((${lastListSql(kode_kabkota, isOfMonth)}), ${periode})`
}

/** The row is about one of the month's `holders`. PostgreSQL applies this before it sorts or groups by holder. */
export function ofHolders({ holders }: Month, table: string): RawBuilder<unknown> {
  if (!holders) return sql`true`
  return sql`(${sql.ref(`${table}.individu_id`)} = any (${holders}::uuid[])
    or ${sql.ref(`${table}.keluarga_id`)} = any (${holders}::uuid[]))`
}

/** The regency's people or families, as a subquery to join: only the month's `holders`, if it names any. */
export function holdersSql(
  { kode_kabkota, holders }: Month,
  table: 'individu' | 'keluarga',
): RawBuilder<unknown> {
  const named = holders ? sql`and ${sql.ref(`${table}_id`)} = any (${holders}::uuid[])` : sql``
  return sql`(select * from ${sql.table(table)} where kode_kabkota = ${kode_kabkota} ${named})`
}
