// A release without arrears recorded who had a month only in `penerima_unduhan.tempat`: a bank's download carried all
// but those places, and the head's only those.
import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Arrear } from '../../../core/kepesertaan/hak/arrears.ts'
import { monthOf } from '../../../core/periode/wib.ts'
import { FOR_PEOPLE } from '../../../core/aturan/load-programs.ts'
import type { Download } from '../list/download-store.ts'
import { IS_UNSENT, findArrears, recordExits } from './susulan-store.ts'
import { IS_IN_FILE } from '../../../core/kepesertaan/hak/entries.ts'

type Month = Pick<Arrear, 'kode_kabkota' | 'program' | 'periode'>

/** That release's list of the month may have such an arrear `s` as an ordinary row. */
const HAS_ROW = sql`not s.tambahan and s.sebab in ('ditahan', 'hidup', 'dikabulkan', 'tertunda', 'dibawa')`

/** An arrear that was on no list, and whose row that release has handed out since, has left by that download. */
export async function closeCarried(act: Act, kode_kabkota: string): Promise<void> {
  const { rows } = await sql<
    Omit<Download, 'receiver' | 'nama' | 'urutan' | 'tertunda' | 'isWhole' | 'isExact' | 'hasRemovals'> & {
      tempat: string[]
    }
  >`
    select b.berkas_id, b.program, b.periode, b.wilayah, b.isi_daftar, b.kode_kabkota, b.tercatat as "isRecorded", u.tempat, u.waktu
    from penerima_unduhan u join penerima_berkas b on b.berkas_id = u.berkas_id and b.kode_kabkota = u.kode_kabkota
    where u.kode_kabkota = ${kode_kabkota} and u.dilindungi is null and b.sidik is not null
      and u.waktu >= (select min(waktu) from putaran where kode_kabkota = ${kode_kabkota} and ${IS_IN_FILE})
    order by u.waktu`.execute(act.tx)
  for (const download of rows) {
    const { isi_daftar, isRecorded, tempat, waktu } = download
    const holders = await findHolders(act, download)
    const ids = holders.map((one) => one.susulan_id)
    const held = holders.flatMap(({ susulan_id, id }) => (tempat.includes(id) ? susulan_id : []))
    const isHeld = sql`s.susulan_id = any (${held}::uuid[])`
    // that release took a stored copy (`cermin`) for a list of the whole regency, so a row that was withheld only later had no amount
    const wasMarked = sql`s.sebab = 'ditahan' and s.waktu > (select coalesce(min(k.waktu), 'infinity') from susulan_keluar k
      where k.kode_kabkota = ${kode_kabkota} and k.susulan_id = any (${ids}::uuid[]) and k.lewat = 'susulan' and k.berkas_id is not null)`
    const hadRow = isRecorded ? sql`s.sebab not in ('ditahan', 'dibawa')` : sql`s.sebab = 'ditahan'`
    const which = sql`s.susulan_id = any (${ids}::uuid[]) and ${IS_UNSENT}
      and s.waktu <= ${waktu} and starts_with(s.kode_desa, ${download.wilayah})
      and ${isi_daftar === 'dilindungi' ? sql`${isHeld} and not (${wasMarked})` : sql`not ${isHeld} and ${hadRow}`}`
    const carried = await findArrears(act, kode_kabkota, which)
    const unlisted = carried.filter(({ keluar }) => keluar === null)
    await recordExits({ ...act, now: waktu }, { lewat: 'daftar', periode: download.periode }, unlisted)
    await sql`update susulan_keluar set berkas_id = ${download.berkas_id}, lewat = 'daftar'
      where kode_kabkota = ${kode_kabkota} and berkas_id is null
        and susulan_id = any (${carried.map((one) => one.susulan_id)}::uuid[])`.execute(act.tx)
  }
}

/** Under which ids the month's lists and their corrections have its arrears. */
async function findHolders(
  { tx }: Act,
  { kode_kabkota, program, periode }: Month,
): Promise<{ susulan_id: string; id: string }[]> {
  const isPersonal = FOR_PEOPLE.includes(program)
  const holder = sql.ref(isPersonal ? 'individu_id' : 'keluarga_id')
  const isOwed = sql`s.kode_kabkota = ${kode_kabkota} and s.program = ${program} and s.periode = ${monthOf(periode)} and ${HAS_ROW}`
  const { rows } = await sql<{ susulan_id: string; id: string }>`
    select s.susulan_id, s.${holder} as id from susulan s where ${isOwed}
    union select s.susulan_id, h.${holder} from susulan s
    join hak h on h.tempat_id = s.tempat_id and h.program = s.program and h.kode_kabkota = s.kode_kabkota
    where ${isOwed} and s.sebab = 'ditahan' and starts_with(h.periode, s.periode)`.execute(tx)
  return rows
}
