import { sql } from 'kysely'
import { lockOrders } from '../../../core/kepesertaan/perintah/order-store.ts'
import { findPayerPermits, type PayerPermit } from '../../../core/kepesertaan/perintah/payer-permits.ts'
import { awaitsPayer, type Payer } from '../../../core/kepesertaan/perintah/payers.ts'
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
  salinan_mitra: string[] | null
}

/**
 * Gives these arrears to a download before any of them leaves. Returns the orders of those that another has.
 * As on a month's list, a paying partner takes over what only an officer's file has carried.
 */
export async function orderArrears(
  act: Act,
  download: Download,
  ids: readonly string[],
): Promise<Map<string, ArrearOrder>> {
  const { berkas_id, isi_daftar, kode_kabkota } = download
  await lockOrders(act, download)
  await requireNotWithdrawn(act, download)
  const { rows } = await sql<ArrearOrder>`
    select k.susulan_id, k.berkas_id, k.lewat, k.kode_desa, k.salinan_mitra, b.pengambil_id, coalesce(b.waktu, k.waktu) as waktu
    from susulan_keluar k
    left join penerima_berkas b on b.berkas_id = k.berkas_id and b.kode_kabkota = k.kode_kabkota and b.diperintahkan
    where k.kode_kabkota = ${kode_kabkota} and k.susulan_id = any (${ids}::uuid[])
      and k.berkas_id is distinct from ${berkas_id}`.execute(act.tx)
  const receiver = rows.some((one) => one.berkas_id !== null)
    ? await findPayingReceiver(act, download)
    : undefined
  const permits = receiver ? await findPayerPermits(act, kode_kabkota) : []
  const free = new Set(rows.flatMap((row) => (isFree(row, receiver, permits) ? row.susulan_id : [])))
  await sql`update susulan_keluar set berkas_id = ${berkas_id}, lewat = ${isi_daftar},
      salinan_mitra = case when berkas_id is not null then salinan_mitra end
    where kode_kabkota = ${kode_kabkota} and susulan_id = any (${[...free]}::uuid[])`.execute(act.tx)
  return new Map(rows.filter((row) => !free.has(row.susulan_id)).map((row) => [row.susulan_id, row]))
}

/** What a release without orders has sent stays where it is: that release told every later reader not to pay it. */
function isFree(order: ArrearOrder, receiver: Payer | undefined, permits: readonly PayerPermit[]): boolean {
  const { berkas_id, lewat, kode_desa, pengambil_id, waktu, salinan_mitra } = order
  if (berkas_id === null) return true
  if (!receiver || pengambil_id === null || salinan_mitra?.includes(receiver.mitra_id)) return false
  // a payer keeps what it has fetched, also after its permission has ended
  const taker = permits.find(({ mitra_id }) => mitra_id === pengambil_id)
  const penyalur_id = taker && (taker.hasDeclared || !taker.onlyReads) ? pengambil_id : null
  const dispatch = { penyalur_id, waktu, dilindungi: lewat !== 'susulan' }
  return awaitsPayer({ kode_desa, dispatch }, [receiver])
}
