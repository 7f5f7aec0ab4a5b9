import { sql } from 'kysely'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import type { Act } from '../../../platform/audit/act.ts'
import type { PeranPetugas } from '../../../core/petugas/petugas.ts'
import { previousPeriode } from '../../../core/periode/wib.ts'
import { listPlacesSql } from '../../../core/kepesertaan/ask/list-lines.ts'
import { bookedHomesSql } from '../../../core/kepesertaan/follow-payees.ts'
import { type Entry, findEntries } from '../../../core/kepesertaan/hak/entries.ts'
import { findRounds } from '../../../core/kepesertaan/hak/rounds.ts'
import { findFamily } from '../../program/public.ts'
import { type Place, findPlaces } from '../held-places.ts'
import type { RecordedList } from '../recorded-places.ts'

const MOST_LISTS = 200

interface Taken {
  waktu: Date
  petugas_id: string | null
  peran: PeranPetugas | 'mitra'
  mitra: string | null
  tujuan: string | null
  guna: string
}

/** Who took a list of recipients or of arrears with this person in it. */
export async function findTakers(
  act: Act,
  records: readonly string[],
  kode_kabkota: string,
): Promise<Taken[]> {
  const { tx } = act
  const { rows: sealed } = await sql`select 1 from individu where individu_id = any (${records}::uuid[])
    and kode_kabkota = ${kode_kabkota} and protection_level = 'tersegel'`.execute(tx)
  const isSealed = sealed.length > 0
  const { rows } = await sql<Taken>`
    select distinct t.waktu, t.pengambil_id as petugas_id, t.peran, t.mitra, t.tujuan, t.guna from penerima_berkas t
    join (${listPlacesSql(kode_kabkota)}) b
      on b.kode_kabkota = t.kode_kabkota and b.program = t.program and b.periode = t.periode
    where t.kode_kabkota = ${kode_kabkota} and b.individu_id = any (${records}::uuid[])
      and b.holder_id = any (array(select unnest(${records}::uuid[]) union all select a.keluarga_id from anggota_keluarga a
        where a.individu_id = any (${records}::uuid[]) and a.kode_kabkota = ${kode_kabkota}))
      and starts_with(b.kode_desa, t.wilayah)
      and not t.tercatat and (t.isi_daftar <> 'dilindungi' or ${isSealed}) and t.isi_daftar not like 'susulan%'
    union
    select t.waktu, t.pengambil_id, t.peran, t.mitra, t.tujuan, t.guna from susulan_keluar k
    join susulan s on s.susulan_id = k.susulan_id and s.kode_kabkota = k.kode_kabkota
    join penerima_berkas t on t.program = s.program and t.periode = k.periode and t.kode_kabkota = k.kode_kabkota
    where k.kode_kabkota = ${kode_kabkota} and k.individu_id = any (${records}::uuid[])
      and t.isi_daftar = k.lewat and starts_with(k.kode_desa, t.wilayah)
    union
    -- a look puts no arrear on its list, and shows those that waited
    select t.waktu, t.pengambil_id, t.peran, t.mitra, t.tujuan, t.guna from susulan s
    join penerima_berkas t on t.program = s.program and t.kode_kabkota = s.kode_kabkota
    left join susulan_keluar k on k.susulan_id = s.susulan_id and k.kode_kabkota = s.kode_kabkota
    where s.kode_kabkota = ${kode_kabkota} and s.individu_id = any (${records}::uuid[]) and t.guna = 'lihat'
      and t.isi_daftar = ${isSealed ? 'susulan_dilindungi' : 'susulan'} and starts_with(s.kode_desa, t.wilayah)
      and s.waktu < t.waktu + interval '1 day' and (k.waktu < t.waktu) is not true
    order by waktu desc limit ${MOST_LISTS}`.execute(tx)
  return [...rows, ...(await findTakenRecorded(act, records, kode_kabkota, isSealed))]
}

/** The same for lists that were made from the ministry's recorded answers. */
async function findTakenRecorded(
  act: Act,
  records: readonly string[],
  kode_kabkota: string,
  isSealed: boolean,
): Promise<Taken[]> {
  const { rows } = await sql<Taken & RecordedList & { wilayah: string; putaran: number[] | null }>`
    select waktu, pengambil_id as petugas_id, peran, mitra, tujuan, guna, program, periode, wilayah, putaran, kode_kabkota
    from penerima_berkas
    where kode_kabkota = ${kode_kabkota} and tercatat and isi_daftar not like 'susulan%'
      and (isi_daftar <> 'dilindungi' or ${isSealed})
    order by waktu desc limit ${MOST_LISTS}`.execute(act.tx)
  if (rows.length === 0) return []
  const { keluarga_id } = await findFamily(act, { individu_id: records[0] ?? '', records, kode_kabkota })
  const lines = await findFrozenLines(act, records, kode_kabkota)
  const found: Taken[] = []
  for (const list of rows) {
    const { program, wilayah, putaran } = list
    if (putaran !== null) {
      const own = lines.filter((line) => line.program === program && putaran.includes(line.urutan))
      if (own.some(({ kode_desa }) => kode_desa.startsWith(wilayah))) found.push(list)
      continue
    }
    // no round has frozen it: as it was while it could be downloaded, with those whose aid ended in its month
    const before = new Date(list.waktu.getTime() + DAY_MS)
    const asked = { individuIds: records, keluargaIds: [keluarga_id], before }
    const places: Place[] = []
    for (const periode of [list.periode, previousPeriode(list.periode)])
      places.push(...(await findPlaces(act, { ...list, periode, isRecorded: true }, asked)))
    if (places.some((one) => records.includes(one.individu_id) && one.kode_desa.startsWith(wilayah)))
      found.push(list)
  }
  return found
}

/** The person's line in each round that names them. */
async function findFrozenLines(act: Act, records: readonly string[], kode_kabkota: string): Promise<Entry[]> {
  const { rows } = await bookedHomesSql(kode_kabkota, records).execute(act.tx)
  const entries = await findEntries(
    act,
    kode_kabkota,
    rows.map(({ keluarga_id }) => keluarga_id),
  )
  const lines: Entry[] = []
  for (const [program, all] of Map.groupBy(entries, (entry) => entry.program))
    for (const { periode, urutan } of await findRounds(act, { kode_kabkota, program })) {
      const cut = all.filter((entry) => entry.periode <= periode && entry.urutan <= urutan)
      for (const newest of new Map(cut.map((entry) => [entry.tempat_id, entry])).values())
        if (newest.berjalan && records.includes(newest.individu_id)) lines.push({ ...newest, urutan })
    }
  return lines
}
