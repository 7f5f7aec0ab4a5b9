import { worthOf } from '../../../core/kepesertaan/hak/arrears.ts'
import type { Entry } from '../../../core/kepesertaan/hak/entries.ts'
import { findOrders, originOf } from '../../../core/kepesertaan/perintah/order-store.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { periodOfList } from '../perintah/find-sent.ts'
import type { Priced } from './settle.ts'

type Line = Omit<Priced, 'owed'>

/** A place that has changed hands within a period is paid, and reported, under the holder and payee whom its order names. */
export async function withOrderedHolders(
  act: Act,
  lines: readonly Line[],
  entries: readonly Entry[],
): Promise<readonly Line[]> {
  const passed = new Set(
    entries.flatMap((one) =>
      ['beralih', 'kembali', 'penerima', 'pecah'].includes(one.sebab) ? one.tempat_id : [],
    ),
  )
  if (passed.size === 0) return lines
  const doubted = lines.filter(({ tempat_id }) => passed.has(tempat_id))
  const ordered = new Map<Line, Line | []>()
  for (const own of Map.groupBy(doubted, (one) => `${one.program} ${periodOfList(one).periode}`).values()) {
    const ids = own.map(({ tempat_id }) => tempat_id)
    const found = own[0] ? await findOrders(act, periodOfList(own[0]), ids) : []
    const orders = new Map(found.map((order) => [order.tempat_id, order]))
    for (const line of own) {
      const order = orders.get(line.tempat_id)
      if (!order || originOf(order) !== line.kode_kabkota) continue
      // recorded aid of a split, whose period went out with the old family
      if (line.nilai === null && worthOf(act, order) === 0) {
        ordered.set(line, [])
        continue
      }
      const { keluarga_id, individu_id, kode_desa } = order
      if (keluarga_id === line.keluarga_id && individu_id === line.individu_id) continue
      ordered.set(line, { ...line, keluarga_id, individu_id, kode_desa })
    }
  }
  return lines.flatMap((line) => ordered.get(line) ?? line)
}
