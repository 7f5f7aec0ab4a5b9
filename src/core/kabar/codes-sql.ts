import { type RawBuilder, sql } from 'kysely'

/**
 * Codes of the rules, as an array in the statement itself. A kept plan looks a notice up in it by hash, and would compare each
 * notice with each item of a parameter.
 */
export function codesSql(codes: readonly string[]): RawBuilder<unknown> {
  return sql`${sql.lit(`{${codes.join()}}`)}::text[]`
}
