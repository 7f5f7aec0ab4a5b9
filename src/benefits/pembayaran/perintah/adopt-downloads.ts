import { sql } from 'kysely'
import { type Cut, type Entry, holderOf, placesSql } from '../../../core/kepesertaan/hak/entries.ts'
import { lockOrders } from '../../../core/kepesertaan/perintah/order-store.ts'
import { monthOf } from '../../../core/periode/wib.ts'
import { type Act, type ActDeps, runAct, runBulkAct } from '../../../platform/audit/act.ts'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import { SISTEM } from '../../log/require-logged.ts'
import { FOR_PEOPLE } from '../../../core/aturan/load-programs.ts'
import { findHeld, type KnownDownload, type List } from '../held-places.ts'
import { noteOrdered } from '../list/download-store.ts'
import { recordedSql } from '../recorded-places.ts'
import { findMovers, findPlacesOfLines } from './find-sent.ts'
import { findPayingReceiver } from './paying-receiver.ts'
import { type DueLine, placeOrders } from './place-orders.ts'
import { keepToReach, isKeptToReach } from '../../../platform/db/reach.ts'

export const ADOPT_JOB = 'pembayaran.perintah'

type Pending = List & { berkas_id: string }

/**
 * Writes the orders of lists that a release without orders has sent, before an upgrade or after a failed one. Nothing else
 * infers from a download what it carried. All regencies' go in the order of their time, because a mover's first one counts.
 * During an outage only the `needed` regencies' do, whose downloads then hold their movers back.
 */
export async function adoptDownloads(
  deps: Pick<ActDeps, 'db' | 'keystore'>,
  needed?: readonly string[],
): Promise<void> {
  for (const list of await runAct(deps, SISTEM, (act) => findPending(act, needed)))
    await runBulkAct(deps, SISTEM, async (act) => {
      keepToReach(act.tx, [list.kode_kabkota])
      await adopt(act, list)
    })
}

async function findPending({ tx }: Act, needed?: readonly string[]): Promise<Pending[]> {
  if (needed) keepToReach(tx, needed)
  const { rows } = await sql<Pending>`
    select b.berkas_id, b.program, b.periode, b.tercatat as "isRecorded", b.kode_kabkota from penerima_berkas b
    left join penerima_unduhan u on u.berkas_id = b.berkas_id and u.kode_kabkota = b.kode_kabkota
    where not b.diperintahkan and b.guna = 'serahkan' and b.isi_daftar in ('semua', 'perubahan', 'dilindungi')
      and (b.sidik is not null or u.berkas_id is not null)
    group by b.berkas_id, b.program, b.periode, b.tercatat, b.kode_kabkota
    order by min(coalesce(u.waktu, b.waktu)), b.periode, b.berkas_id`.execute(tx)
  return isKeptToReach(tx) ? rows.filter(({ kode_kabkota }) => needed?.includes(kode_kabkota)) : rows
}

async function adopt(act: Act, list: Pending): Promise<void> {
  await lockOrders(act, list)
  if (!(await noteOrdered(act, list))) return
  const { places, downloads } = await findHeld(act, list)
  const payer = await findPayingReceiver(act, list)
  const penyalur_id = payer?.mitra_id ?? null
  const movers = await findMovers(act, list)
  for (const download of downloads.filter(({ berkas_id }) => berkas_id === list.berkas_id)) {
    const { berkas_id, periode: daftar, waktu, isExact, tempat } = download
    const dilindungi = download.isi_daftar === 'dilindungi'
    // in doubt a place counts as sent, and the head's list says to check it
    const heads = new Set([...tempat, ...(dilindungi && !isExact ? places.map(({ id }) => id) : [])])
    const lines = (await findLines(act, download)).filter(
      (line) => heads.has(holderOf(FOR_PEOPLE.includes(list.program), line)) === dilindungi,
    )
    const dispatch = { berkas_id, daftar, waktu, dilindungi, penyalur_id }
    await placeOrders(act, { ...download, dispatch, movers }, lines)
  }
}

/** Without those that were withheld. They get no amount, so a copy says what its list always said. */
async function findLines(act: Act, download: KnownDownload): Promise<DueLine[]> {
  const { kode_kabkota, program, periode, urutan, wilayah, waktu, isExact } = download
  const list: Cut = { kode_kabkota, program, periode }
  const recorded = urutan
    ? placesSql({ ...list, urutan })
    : recordedSql(list, { before: new Date(waktu.getTime() + (isExact ? 1 : DAY_MS)) })
  const decided = sql`select * from penetapan_butir
    where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${periode} and nomor is not null`
  const { rows } = await sql<DueLine>`
    select distinct keluarga_id, individu_id, kode_desa, null::int as rupiah
    from (${download.isRecorded ? recorded : decided}) b where starts_with(kode_desa, ${wilayah})`.execute(
    act.tx,
  )
  const { rows: owed } = await sql<Pick<Entry, 'tempat_id'>>`
    select tempat_id from susulan
    where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = ${monthOf(periode)} and sebab = 'ditahan'`.execute(
    act.tx,
  )
  const placeOf = await findPlacesOfLines(act, download, rows)
  const lines = new Map(rows.map((line) => [placeOf(line), line]))
  for (const { tempat_id } of owed) lines.delete(tempat_id)
  return [...lines.values()]
}
