import { type RawBuilder, sql } from 'kysely'
import { isKnownCitus } from '../citus.ts'
import { arrayOf } from '../insert-rows.ts'

/** Thousands of ids as one binary parameter. Quoting and parsing each as text costs as much as finding its row. */
export function uuidArray(ids: Iterable<string>): RawBuilder<unknown> {
  return arrayOf('uuid', [...ids])
}

/**
 * A subquery: a regency's rows whose `column` is in an array of distinct ids. It takes that column's index for each id. With
 * `= any`, a plan made before the table had statistics reads the whole regency, and compares each row with each id.
 */
export function byIdsSql(
  table: string,
  column: string,
  ids: RawBuilder<unknown>,
  kode_kabkota: string,
): RawBuilder<unknown> {
  const rows = sql`select * from ${sql.table(table)}`
  if (isKnownCitus())
    return sql`(${rows} where kode_kabkota = ${kode_kabkota} and ${sql.ref(column)} = any (${ids}))`
  return sql`(select t.* from unnest(${ids}) i (id), lateral (${rows} where ${sql.ref(column)} = i.id offset 0) t
    where t.kode_kabkota = ${kode_kabkota})`
}

/** `coalesce` of two columns, to join by. Under a row policy PostgreSQL looks up `case` in an index, but never `coalesce`. */
export function firstIdSql(first: string, second: string): RawBuilder<unknown> {
  return sql`case when ${sql.ref(first)} is null then ${sql.ref(second)} else ${sql.ref(first)} end`
}
