import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { monthOf } from '../../../core/periode/wib.ts'
import type { ListAsk } from '../payees/recipients.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { inReach } from '../../../platform/db/outage.ts'

/** One download of one regency's part of a list. */
export interface Download extends ListAsk {
  berkas_id: string
  kode_kabkota: string
  waktu: Date
  /** The partner's id, or '' for all officers: any of them may carry a list to the same bank. */
  receiver: string
  /** Who took it, for people. */
  nama: string
  isRecorded: boolean
  /** The round of recorded aid that it sent. */
  urutan: number | null
  /** The places that were the head's then. Null: an earlier version sent it. */
  tempat: string[] | null
  /** The holders whose rows it held back during an outage. */
  tertunda: string[] | null
  isWhole: boolean
  /** Nobody was sealed while it was read. */
  isExact: boolean
  /** It ended its receiver's rows of sealed payees. */
  hasRemovals: boolean
}

/** The downloads of a programme's lists from the month `since` to the list's own, oldest first. Only the head and the system read them. */
export async function findDownloads(
  { tx }: Act,
  { program, periode, kode_kabkota }: Pick<Download, 'program' | 'periode' | 'kode_kabkota'>,
  since: string,
): Promise<Download[]> {
  const { rows } = await sql<Download>`
    select b.berkas_id, b.program, b.periode, b.wilayah, b.isi_daftar, b.kode_kabkota, coalesce(u.waktu, b.waktu) as waktu,
      case when b.mitra is null then '' else b.pengambil_id::text end as receiver, coalesce(b.mitra, g.nama, b.kode) as nama,
      b.tercatat as "isRecorded", u.urutan, coalesce(u.dilindungi, u.tempat) as tempat,
      b.sidik is not null as "isWhole", coalesce(u.pasti, false) as "isExact", u.tertunda, coalesce(u.mengakhiri, false) as "hasRemovals"
    from penerima_berkas b
    left join penerima_unduhan u on u.berkas_id = b.berkas_id and u.kode_kabkota = b.kode_kabkota
    left join petugas g on g.petugas_id = b.pengambil_id
    where b.program = ${program} and b.kode_kabkota = ${kode_kabkota} and b.periode >= ${since}
      and left(b.periode, 7) <= ${monthOf(periode)} and (b.sidik is not null or u.berkas_id is not null)
      and b.isi_daftar not like 'susulan%' and b.guna = 'serahkan'
    order by left(b.periode, 7), 7, u.unduhan_id`.execute(tx)
  return rows
}

export async function recordDownload(
  act: Act,
  download: {
    berkas_id: string
    kode_kabkota: string
    dilindungi: readonly string[]
    pasti: boolean
    urutan: number | null
    tertunda?: readonly string[] | null
  },
): Promise<void> {
  await sql`insert into penerima_unduhan (unduhan_id, berkas_id, tempat, pasti, waktu, urutan, dilindungi, tertunda, mengakhiri, kode_kabkota)
    values (${uuid7(act.now)}, ${download.berkas_id}, ${download.dilindungi}::uuid[], ${download.pasti}, ${act.now},
      ${download.urutan}, ${download.dilindungi}::uuid[], ${download.tertunda ?? null}::uuid[], true, ${download.kode_kabkota})`.execute(
    act.tx,
  )
}

/** This list's downloads write their own orders. False: that was known. */
export async function noteOrdered(
  { tx }: Act,
  { berkas_id, kode_kabkota }: Pick<Download, 'berkas_id' | 'kode_kabkota'>,
): Promise<boolean> {
  const { rows } = await sql`update penerima_berkas set diperintahkan = true
    where berkas_id = ${berkas_id} and kode_kabkota = ${kode_kabkota} and not diperintahkan returning berkas_id`.execute(
    tx,
  )
  return rows.length > 0
}

/** Problem perkara.berubah breaks off a download that two officers have withdrawn meanwhile. The caller holds `lockOrders`. */
export async function requireNotWithdrawn(
  { tx }: Act,
  { berkas_id, kode_kabkota }: Pick<Download, 'berkas_id' | 'kode_kabkota'>,
): Promise<void> {
  const { rows } = await sql`select berkas_id from penerima_berkas
    where berkas_id = ${berkas_id} and kode_kabkota = ${kode_kabkota} and guna = 'ditarik'`.execute(tx)
  if (rows.length > 0) throw new Problem('perkara.berubah')
}

export async function findProgramOfDownload(
  { tx }: Pick<Act, 'tx'>,
  berkas_id: string,
): Promise<string | undefined> {
  const { rows } = await sql<{ program: string }>`
    select program from penerima_berkas where berkas_id = ${berkas_id} and ${inReach(tx)}`.execute(tx)
  return rows[0]?.program
}
