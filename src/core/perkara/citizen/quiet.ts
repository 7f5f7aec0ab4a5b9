import { type RawBuilder, sql } from 'kysely'
import { listQuietStatuses } from '../steps.ts'

/** SQL condition for a row of `perkara`: it is in a status in which it must not trouble its person (`quiet` in steps.ts). */
export function isQuietSql(alias: string): RawBuilder<boolean> {
  const p = sql.ref(alias)
  return sql<boolean>`(${p}.jenis || ' ' || ${p}.status = any (${listQuietStatuses()}::text[]))`
}
