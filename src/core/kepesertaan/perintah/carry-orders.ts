import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findEntries } from '../hak/entries.ts'
import { changeOrders, findOrders, findSentOrders, lockOrders, type Order } from './order-store.ts'
import { awaitsPayer, findPayers } from './payers.ts'

/** A list may be taken in the period after its own. */
const RUNNING_PERIODS = 2

/**
 * Copies what payers have for these holders' places to the new regency, whose downloads then need not ask the old one.
 * `placeThere`: null leaves an order behind.
 */
export async function carryOrders(
  act: Act,
  { from, to }: Record<'from' | 'to', string>,
  holders: readonly string[],
  placeThere: (order: Order) => string | null = ({ tempat_id }) => tempat_id,
): Promise<void> {
  const entries = await findEntries(act, from, holders)
  for (const [program, places] of Map.groupBy(entries, (one) => one.program)) {
    const ids = places.map(({ tempat_id }) => tempat_id)
    const payers = await findPayers(act, { kode_kabkota: from, program })
    const { rows: periods } = await sql<{ periode: string }>`
      select distinct periode from perintah_serah where kode_kabkota = ${from} and program = ${program}
      order by periode desc limit ${sql.lit(RUNNING_PERIODS)}`.execute(act.tx)
    for (const { periode } of periods) {
      const there = { kode_kabkota: to, program, periode }
      await lockOrders(act, there)
      const sent = await findSentOrders(act, { ...there, kode_kabkota: from }, ids)
      for (const order of sent) {
        const tempat_id = placeThere(order)
        if (tempat_id === null || awaitsPayer(order, payers)) continue
        if ((await findOrders(act, there, [tempat_id])).length > 0) continue
        await changeOrders(act, there, {
          jenis: 'bawa',
          dispatch: order.dispatch,
          made: [{ ...order, tempat_id }],
          ended: [],
        })
      }
    }
  }
}
