import { sql } from 'kysely'
import { lockOrders } from '../../../core/kepesertaan/perintah/order-store.ts'
import { awaitsPayer, findPayers } from '../../../core/kepesertaan/perintah/payers.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { findPayingReceiver } from '../perintah/paying-receiver.ts'
import { requireNotWithdrawn } from '../list/download-store.ts'

type Download = Record<'berkas_id' | 'isi_daftar' | 'program' | 'kode_kabkota', string>

/** An arrear's exit is its order, once it names a download. */
export interface ArrearOrder {
  susulan_id: string
  berkas_id: string | null
  lewat: string
  kode_desa: string
  pengambil_id: string | null
  waktu: Date
}

/**
 * Gives these arrears to a download before any of them leaves. Returns those that it has for the first time, and the orders of
 * those that another has. As on a month's list, a paying partner takes over what only an officer's file has carried.
 */
export async function orderArrears(
  act: Act,
  download: Download,
  ids: readonly string[],
): Promise<{ fresh: string[]; others: Map<string, ArrearOrder> }> {
  const { berkas_id, isi_daftar, kode_kabkota } = download
  await lockOrders(act, download)
  await requireNotWithdrawn(act, download)
  const { rows } = await sql<ArrearOrder>`
    select k.susulan_id, k.berkas_id, k.lewat, k.kode_desa, b.pengambil_id, coalesce(b.waktu, k.waktu) as waktu
    from susulan_keluar k
    left join penerima_berkas b on b.berkas_id = k.berkas_id and b.kode_kabkota = k.kode_kabkota and b.diperintahkan
    where k.kode_kabkota = ${kode_kabkota} and k.susulan_id = any (${ids}::uuid[])
      and k.berkas_id is distinct from ${berkas_id}`.execute(act.tx)
  const isFree = await findFree(act, download, rows)
  const fresh = rows.filter(isFree).map(({ susulan_id }) => susulan_id)
  await sql`update susulan_keluar set berkas_id = ${berkas_id}, lewat = ${isi_daftar}
    where kode_kabkota = ${kode_kabkota} and susulan_id = any (${fresh}::uuid[])`.execute(act.tx)
  return { fresh, others: new Map(rows.filter((row) => !isFree(row)).map((row) => [row.susulan_id, row])) }
}

/** What a release without orders has sent stays where it is: that release told every later reader not to pay it. */
async function findFree(
  act: Act,
  download: Download,
  orders: readonly ArrearOrder[],
): Promise<(order: ArrearOrder) => boolean> {
  const receiver = orders.some((one) => one.berkas_id !== null) && (await findPayingReceiver(act, download))
  const payers = receiver ? await findPayers(act, download) : []
  const own = receiver ? [receiver] : []
  return ({ berkas_id, lewat, kode_desa, pengambil_id, waktu }) => {
    if (berkas_id === null) return true
    const penyalur_id = payers.some(({ mitra_id }) => mitra_id === pengambil_id) ? pengambil_id : null
    const dispatch = { penyalur_id, waktu, dilindungi: lewat !== 'susulan' }
    return pengambil_id !== null && awaitsPayer({ kode_desa, dispatch }, own)
  }
}
