import { type RawBuilder, sql } from 'kysely'

/** For a question about all regencies that the session sees. On Citus it may ask every worker. */
export const ANY_REGENCY: unique symbol = Symbol('any regency')

export type RegencyAsked = string | typeof ANY_REGENCY

export function regencySql(kode_kabkota: RegencyAsked): RawBuilder<unknown> {
  return kode_kabkota === ANY_REGENCY ? sql`true` : sql`kode_kabkota = ${kode_kabkota}`
}
