import type { Act } from '../../../platform/audit/act.ts'
import { sql } from 'kysely'
import type { Cut, Entry } from '../../../core/kepesertaan/hak/entries.ts'
import type { ListAsk } from '../payees/recipients.ts'
import { findDownloads } from '../list/download-store.ts'
import { findPlaces } from '../held-places.ts'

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
      and b.isi_daftar in ('semua', 'perubahan', 'dilindungi')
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

/** The holders among these who have gone out on a list of the month, to a bank or to the head. */
export async function findGoneOut(act: Act, list: Cut, holders: readonly string[]): Promise<Set<string>> {
  const goneOut = new Set<string>()
  if (holders.length === 0) return goneOut
  const sent = (await findSent(act, list)).filter(({ periode }) => periode === list.periode)
  const held = new Set((await findDownloads(act, list, list.periode)).flatMap(({ tempat }) => tempat ?? []))
  for (const [urutan, downloads] of Map.groupBy(sent, (one) => one.urutan)) {
    const places = await findPlaces(act, { ...list, urutan, isRecorded: true }, { keluargaIds: holders })
    for (const { id, kode_desa, isSealed } of places) {
      const here = downloads.filter(({ wilayah }) => kode_desa.startsWith(wilayah))
      if (here.some(({ isi_daftar }) => isi_daftar !== 'dilindungi' || isSealed || held.has(id)))
        goneOut.add(id)
    }
  }
  return goneOut
}

/** The holders who get this month as an arrear, and so on none of its lists. */
export async function findOwedLate(
  { tx }: Act,
  { kode_kabkota, program, periode }: Cut,
): Promise<Set<string>> {
  const { rows } = await sql<Pick<Entry, 'keluarga_id'>>`
    select keluarga_id from susulan
    where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode}
      and sebab in ('hidup', 'dikabulkan', 'tertunda', 'pindah', 'dibawa')`.execute(tx)
  return new Set(rows.map(({ keluarga_id }) => keluarga_id))
}
