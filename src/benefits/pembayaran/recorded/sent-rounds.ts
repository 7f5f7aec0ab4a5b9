import type { Act } from '../../../platform/audit/act.ts'
import { sql } from 'kysely'
import { type Cut, type Entry, findEntries } from '../../../core/kepesertaan/hak/entries.ts'
import type { ListAsk } from '../payees/recipients.ts'
import { findDownloads } from '../list/download-store.ts'
import { findSentOrders } from '../../../core/kepesertaan/perintah/order-store.ts'
import { monthOf } from '../../../core/periode/wib.ts'
import { periodOfList } from '../perintah/find-sent.ts'

/** A round of recorded aid that a download has read, or is reading. */
export interface Sent extends Required<Cut>, Pick<ListAsk, 'wilayah' | 'isi_daftar'> {
  berkas_id: string
  /** As in `Download`. */
  receiver: string
}

const RECEIVER = sql`case when b.mitra is null then '' else b.pengambil_id::text end`

/** Of all months, in the order of the rounds. */
export async function findSent(
  { tx }: Act,
  { kode_kabkota, program }: Omit<Cut, 'periode'>,
): Promise<Sent[]> {
  const { rows } = await sql<Sent>`
    select b.berkas_id, b.program, b.periode, p.urutan, b.wilayah, b.isi_daftar, ${RECEIVER} as receiver, b.kode_kabkota
    from penerima_berkas b
    join putaran p on p.program = b.program and p.periode = b.periode and p.kode_kabkota = b.kode_kabkota
    where b.kode_kabkota = ${kode_kabkota} and b.program = ${program} and p.urutan = any (b.putaran)
      and b.isi_daftar in ('semua', 'perubahan', 'dilindungi') and b.guna = 'serahkan'
    order by p.urutan`.execute(tx)
  return rows
}

type Taken = Pick<Sent, 'berkas_id' | 'kode_kabkota'>

export async function findReceiver(
  { tx }: Act,
  { berkas_id, kode_kabkota }: Taken,
): Promise<string | undefined> {
  const { rows } = await sql<Pick<Sent, 'receiver'>>`
    select ${RECEIVER} as receiver from penerima_berkas b
    where berkas_id = ${berkas_id} and kode_kabkota = ${kode_kabkota}`.execute(tx)
  return rows[0]?.receiver
}

export async function recordSent(
  { tx }: Act,
  { berkas_id, kode_kabkota }: Taken,
  rounds: readonly number[],
): Promise<void> {
  await sql`update penerima_berkas set putaran = putaran || ${rounds}::int[]
    where berkas_id = ${berkas_id} and kode_kabkota = ${kode_kabkota}
      and (putaran @> ${rounds}::int[]) is not true`.execute(tx)
}

/** The holders among these whose month is fixed: its list has ordered it, withheld it, or left it to the head. */
export async function findFixed(act: Act, list: Cut, holders: readonly string[]): Promise<Set<string>> {
  if (holders.length === 0) return new Set()
  const { kode_kabkota, program, periode } = list
  const places = (await findEntries(act, kode_kabkota, holders)).map(({ tempat_id }) => tempat_id)
  const orders = await findSentOrders(act, periodOfList(list), places)
  const ordered = orders.filter(({ dispatch }) => monthOf(dispatch.daftar) === periode)
  const { rows: withheld } = await sql<Pick<Entry, 'keluarga_id'>>`
    select keluarga_id from susulan where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode}
      and sebab = 'ditahan' and tempat_id = any (${places}::uuid[])`.execute(act.tx)
  const heads = (await findDownloads(act, list, periode)).flatMap(({ tempat }) => tempat ?? [])
  const fixed = [...ordered, ...withheld].map(({ keluarga_id }) => keluarga_id)
  return new Set([...fixed, ...heads]).intersection(new Set(holders))
}

/** The holders who get this month as an arrear, or whose month `oweStayers` has passed on, and so on none of its lists. */
export async function findOwedLate(
  { tx }: Act,
  { kode_kabkota, program, periode }: Cut,
): Promise<Set<string>> {
  const { rows } = await sql<Pick<Entry, 'keluarga_id'>>`
    select case when sebab = 'disetujui' then dasar_id else keluarga_id end as keluarga_id from susulan
    where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode}
      and sebab in ('hidup', 'dikabulkan', 'tertunda', 'pindah', 'dibawa', 'disetujui')`.execute(tx)
  return new Set(rows.map(({ keluarga_id }) => keluarga_id))
}
