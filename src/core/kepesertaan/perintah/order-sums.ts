import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { sum } from '../../../platform/lib/sum.ts'
import { openAmounts } from '../hak/sealed-amount.ts'
import type { Dispatch, Order, OrderPeriod } from './order-store.ts'

/** Orders of one village that one change has made. Negative: they have ended. */
export interface OrderSum extends Pick<Order, 'serah' | 'kode_desa'> {
  count: number
  rupiah: number
  /** How many have no amount. */
  unknown: number
}

type Keys = Pick<Act, 'keystore'>

export function sumOrders(act: Keys, orders: readonly Order[], sign: 1 | -1 = 1): OrderSum[] {
  return [...Map.groupBy(orders, ({ serah, kode_desa }) => `${serah} ${kode_desa}`).values()].flatMap(
    (own) => {
      const priced = own.filter((one): one is Order & { nilai_enc: Buffer } => one.nilai_enc !== null)
      return own.slice(0, 1).map(({ serah, kode_desa }) => ({
        serah,
        kode_desa,
        count: sign * own.length,
        rupiah: priced.length > 0 ? sign * sum(openAmounts(act, priced)) : 0,
        unknown: sign * (own.length - priced.length),
      }))
    },
  )
}

/** Encrypted, because a sum may be one family's amount. */
export function sealSums({ keystore }: Keys, id: string, sums: readonly OrderSum[]): Buffer {
  return keystore.encryptField(keystore.sharedKey('perintah', ''), { ...CELL, id }, JSON.stringify(sums))
}

const CELL = { table: 'perintah_serah', column: 'hitungan_enc' }

export interface SummedChange extends Dispatch {
  jenis: string
  /** They add up to its live orders. */
  sums: OrderSum[]
}

/** A period's changes, oldest first, without the orders `omitted`. Reads no order. The session must see protected people. */
export async function findOrderSums(
  act: Pick<Act, 'tx' | 'keystore'>,
  { kode_kabkota, program, periode }: OrderPeriod,
  omitted: readonly Order[],
): Promise<SummedChange[]> {
  const { rows } = await sql<
    Omit<SummedChange, 'sums'> & { serah_id: string; nomor: number; hitungan_enc: Buffer }
  >`
    select * from perintah_serah
    where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode} and hitungan_enc is not null
    order by nomor`.execute(act.tx)
  const key = act.keystore.sharedKey('perintah', '')
  const stored = rows.flatMap(({ serah_id: id, hitungan_enc }): OrderSum[] =>
    JSON.parse(act.keystore.decryptField(key, { ...CELL, id }, hitungan_enc)),
  )
  const byChange = Map.groupBy([...stored, ...sumOrders(act, omitted, -1)], ({ serah }) => serah)
  return rows.map((row) => ({ ...row, sums: byChange.get(row.nomor) ?? [] }))
}
