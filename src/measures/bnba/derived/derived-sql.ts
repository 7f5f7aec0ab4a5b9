import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { rowsSql } from '../../../platform/db/insert-rows.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { openSealedOf, SEALED_ROW } from '../../../benefits/penetapan/public.ts'
import type { Unit } from '../conditions.ts'
import { SEALED_COLUMNS } from '../people-sql.ts'
import type { Question } from '../question.ts'
import { isSealed } from '../sieve.ts'
import { inStretch, type Stretch } from '../stretches.ts'
import { type Derived, STORED, TABLES } from './derive-rows.ts'
import type { Touched } from './touched.ts'

type Sql = RawBuilder<unknown>

/** Facts by their names, as columns of a derived row `i`. */
type Columns = Readonly<Record<string, Sql>>

function columnsOf(unit: Unit, subject?: Unit): Columns {
  const own = Object.entries(STORED[unit]).filter(([, fact]) => !subject || fact.subject === subject)
  return Object.fromEntries(own.map(([column, { name }]) => [name, sql.ref(`i.${column}`)]))
}

export const OF_PERSON: Columns = {
  ...columnsOf('individu', 'individu'),
  program: sql`i.program`,
  isi: SEALED_ROW,
  lahir: sql`int2send(coalesce(i.tahun_lahir, 0)::smallint)`,
}
export const OF_FAMILY = { individu: columnsOf('individu', 'keluarga'), keluarga: columnsOf('keluarga') }

export interface DerivedSource {
  stretch: Stretch
  touched: Touched
  /** What takes the place of the touched rows. */
  live: Derived | null
}

/**
 * The rows `i` of a table for a list of this unit. Each unit is either stored or live, so none is lost or counted twice.
 * `reachesOut`: also the rows that lie elsewhere, of families that have somebody in the stretch.
 */
export function currentSql(
  table: Unit,
  unit: Unit,
  { stretch, touched, live }: DerivedSource,
  reachesOut: boolean = table !== unit,
): Sql {
  const key = `${unit}_id` as const
  const keys = new Set(touched[unit])
  const place = reachesOut
    ? sql`i.kode_kabkota = ${stretch.kode_kabkota} and (${inStretch(stretch)} or i.terpencar)`
    : inStretch(stretch)
  const stored = sql`select ${sql.raw(Object.keys(STORED[table]).join())} from ${sql.table(TABLES[table])} i
    where ${place} ${keys.size === 0 ? sql`` : sql`and ${sql.ref(key)} <> all (${uuidArray(keys)})`}`
  const rows = (live?.[table] ?? []).filter(
    (row) =>
      keys.has(row[key]) && (reachesOut || (row.kode_desa >= stretch.from && row.kode_desa <= stretch.to)),
  )
  return rows.length === 0 ? sql`(${stored}) i` : sql`(${stored} union all ${rowsSql(TABLES[table], rows)}) i`
}

/**
 * Joins that give the rows `i` as `o`. Encrypted facts are opened only for the rows `i` of `opened`. `ids`: those whose facts
 * matter; null where none is asked.
 */
export async function joinPerson(
  act: Act,
  { asked, sieve }: Question,
  opened: Sql,
  columns: Columns = OF_PERSON,
): Promise<{ joins: Sql; ids: Sql | null }> {
  if (!asked.some(isSealed)) return { joins: lateralSql(columns, 'o'), ids: null }
  const ignoresSchool = asked.every(({ name }) => name !== 'jenjang_sekolah')
  const { joins, ids } = await openSealedOf(
    act,
    { periode: periodeOf(act.now), ignoresSchool },
    sql`true`,
    sieve.matters,
    sql`(select i.individu_id, i.kode_desa, i.rentan_enc, make_date(i.tahun_lahir, 1, 1) as tanggal_lahir from ${opened})`,
  )
  return { joins: sql`${joins} ${lateralSql({ ...columns, ...SEALED_COLUMNS }, 'o')}`, ids }
}

/** The same joins for somebody of whom no encrypted fact is known. */
export const UNOPENED_PERSON: Sql = sql`cross join (select null::boolean as hamil, null::boolean as disabilitas,
    null::boolean as disabilitas_berat, null::smallint as pekerjaan, null::text as jenjang_sekolah,
    null::boolean as kelas_ujung, null::boolean as sakit_menahun) r
  ${lateralSql({ ...OF_PERSON, ...SEALED_COLUMNS }, 'o')}`

export function lateralSql(columns: Columns, alias: string): Sql {
  const named = Object.entries(columns).map(([name, value]) => sql`${value} as ${sql.ref(name)}`)
  return sql`cross join lateral (select ${sql.join(named)}) ${sql.ref(alias)}`
}

export function allSql(conditions: readonly string[]): Sql {
  return sql.raw(['true', ...conditions].join(' and '))
}
