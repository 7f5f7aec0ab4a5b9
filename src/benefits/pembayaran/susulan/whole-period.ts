import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { monthOf, nextPeriode, periodeOf } from '../../../core/periode/wib.ts'
import { type Entry, type Cut, lineIn } from '../../../core/kepesertaan/hak/entries.ts'
import type { StoredArrear } from './susulan-store.ts'
import { listPeriod } from '../../penetapan/owed/owed-months.ts'

/** Another list of its quarter or year has paid an owed month, or a later one still may. */
type PeriodState = 'paid' | 'open'

/** By arrear of one programme. Any list of a period pays all of it, so such a month must not be paid as an arrear too. */
export async function findPeriodStates(
  act: Act,
  { kode_kabkota, program }: Omit<Cut, 'periode'>,
  arrears: readonly StoredArrear[],
): Promise<Map<string, PeriodState>> {
  const states = new Map<string, PeriodState>()
  const waiting = arrears.filter(
    ({ sebab, tambahan, keluar, periode }) =>
      !['gagal', 'ulang'].includes(sebab) &&
      !tambahan &&
      (!keluar || keluar.lewat === 'dibayar') &&
      listPeriod(program, periode).length > 1,
  )
  if (waiting.length === 0) return states
  const isOwn = sql`kode_kabkota = ${kode_kabkota} and program = ${program}`
  const ofPlaces = sql`${isOwn} and tempat_id = any (${waiting.map((one) => one.tempat_id)}::uuid[])`
  const { rows: sent } = await sql<{ periode: string; wilayah: string; urutan: number | null }>`
    select distinct periode, wilayah, (select max(n) from unnest(putaran) n) as urutan from penerima_berkas
    where ${isOwn} and sidik is not null and isi_daftar in ('semua', 'perubahan')`.execute(act.tx)
  const { rows: entries } =
    await sql<Entry>`select * from hak where ${ofPlaces} order by periode, urutan`.execute(act.tx)
  const { rows: owed } = await sql<Pick<StoredArrear, 'tempat_id' | 'periode'>>`
    select tempat_id, periode from susulan where ${ofPlaces} and not tambahan and sebab <> 'terlewat'`.execute(
    act.tx,
  )
  const owedOf = Map.groupBy(owed, ({ tempat_id, periode }) => `${tempat_id} ${periode}`)
  const histories = Map.groupBy(entries, ({ tempat_id }) => tempat_id)
  for (const { susulan_id, tempat_id, periode: month, sebab, kode_desa } of waiting) {
    const period = listPeriod(program, month)
    const history = histories.get(tempat_id) ?? []
    const isOwed = (list: string): boolean => owedOf.has(`${tempat_id} ${monthOf(list)}`)
    const isPaid = sent.some((list) => {
      if (!period.includes(monthOf(list.periode)) || isOwed(list.periode)) return false
      return lineIn(history, list)?.kode_desa.startsWith(list.wilayah)
    })
    const last = period.at(-1) ?? month
    const village = lineIn(history, { periode: last })?.kode_desa ?? kode_desa
    const isSent = sent.some(({ periode, wilayah }) => periode >= last && village.startsWith(wilayah))
    // a month's list may be decided and taken in the month after it
    const isOver = periodeOf(act.now) > nextPeriode(last) || isSent
    const isWithheld = sebab === 'ditahan' && isOwed(last)
    // a place that ended after an undecided month may be restored within its period
    const mayBeListed = sebab === 'terlewat' || history.at(-1)?.berjalan !== false
    if (isPaid) states.set(susulan_id, 'paid')
    else if (!isOver && !isWithheld && mayBeListed) states.set(susulan_id, 'open')
  }
  return states
}
