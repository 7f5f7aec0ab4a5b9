import { type RawBuilder, sql } from 'kysely'

/** All programmes that were made by form are published as this one: each is small, and a regency has hundreds. */
export const LOCAL = 'BANTUAN_LOKAL'

/** The code is that of a programme made by form. The first test spares most rows the pattern. */
export function isLocalSql(program: RawBuilder<unknown>): RawBuilder<unknown> {
  return sql`(starts_with(${program}, 'D') and ${program} ~ '^D[0-9]+_[0-9]{4}_')`
}

/** The code under which a row's `program` is published. */
export const PUBLISHED_PROGRAM = sql`case when ${isLocalSql(sql`program`)} then ${sql.lit(LOCAL)} else program end`
