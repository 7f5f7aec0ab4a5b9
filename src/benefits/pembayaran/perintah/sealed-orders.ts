import { type RawBuilder, sql } from 'kysely'
import { findOrders, type Order, type OrderPeriod } from '../../../core/kepesertaan/perintah/order-store.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { byIdsSql } from '../../../platform/db/statements/by-ids.ts'

/** A period's live orders whose payee is protected today. The session must see protected people. */
export async function findSealedOrders(act: Act, period: OrderPeriod): Promise<Order[]> {
  const { kode_kabkota, program } = period
  const { rows } = await sql<Pick<Order, 'tempat_id' | 'individu_id'>>`
    select distinct tempat_id, individu_id from ${byIdsSql('hak', 'individu_id', sealedPayeesSql(kode_kabkota), kode_kabkota)} h
    where program = ${program}`.execute(act.tx)
  const orders = await findOrders(
    act,
    period,
    rows.map(({ tempat_id }) => tempat_id),
  )
  return orders.filter((order) => rows.some(({ individu_id }) => individu_id === order.individu_id))
}

/** An array of their ids. */
export function sealedPayeesSql(kode_kabkota: string): RawBuilder<unknown> {
  return sql`array(select individu_id from individu where kode_kabkota = ${kode_kabkota} and protection_level = 'tersegel')`
}
