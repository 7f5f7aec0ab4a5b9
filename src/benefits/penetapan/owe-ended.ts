import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { type Owed, oweArrears } from '../../core/kepesertaan/hak/arrears.ts'
import { type Cut, type Entry, holderOf } from '../../core/kepesertaan/hak/entries.ts'
import { isCorrection, monthOf } from '../../core/periode/wib.ts'
import { findHistories, isFirstMonth, pricePeriod } from './period-price.ts'
import { FOR_PEOPLE } from '../program/load-programs.ts'
import { listPeriod } from './owed-months.ts'

interface Ending extends Entry {
  isMerged: boolean
}

/**
 * A correction takes no month away, but has no payable row for a place that it ends. So its download withholds that month,
 * unless an earlier one carried it. `findCarried`: which of these entries' places a download of the month had.
 */
export async function oweEnded(
  act: Act,
  list: Cut & Record<'wilayah' | 'berkas_id', string>,
  findCarried: (entries: readonly Entry[]) => Promise<ReadonlySet<string>>,
): Promise<void> {
  if (!isCorrection(list.periode)) return
  const month = monthOf(list.periode)
  const endings = await findEndings(act, list)
  const histories = await findHistories(act, list, endings)
  const carried = await findCarried([...histories.values()].flat())
  const period = listPeriod(list.program, month)
  const owed: Owed[] = []
  for (const ending of endings.filter(({ tempat_id }) => !carried.has(tempat_id))) {
    const all = histories.get(ending.tempat_id) ?? []
    if (all.at(-1)?.berjalan !== false) continue
    const history = all.filter((one) => one.berjalan || one.periode < month)
    const nilai = pricePeriod(act, history, period)
    // the place that it went into pays the same person, or counts its members
    if (ending.sebab === 'bergabung' && (ending.isMerged || nilai !== null)) continue
    if (!(await isFirstMonth(act, history, month))) continue
    // the new regency's next list pays the whole quarter or year
    if (period.at(-1) !== month && (await isHandedOn(act, ending))) continue
    for (const periode of period)
      owed.push({ ...ending, periode, sebab: 'ditahan', dasar_id: list.berkas_id, nilai })
  }
  await oweArrears(act, owed)
}

async function findEndings(
  { tx }: Act,
  { kode_kabkota, program, periode, wilayah }: Cut & { wilayah: string },
): Promise<Ending[]> {
  const { rows } = await sql<Ending>`
    select h.*, i.digabung_ke is not null as "isMerged" from putaran r
    join hak h on h.program = r.program and h.urutan = r.urutan and h.kode_kabkota = r.kode_kabkota
    join individu i on i.individu_id = h.individu_id and i.kode_kabkota = h.kode_kabkota
    where r.kode_kabkota = ${kode_kabkota} and r.program = ${program} and r.periode > ${monthOf(periode)}
      and r.periode <= ${periode} and not h.berjalan and starts_with(h.kode_desa, ${wilayah})`.execute(tx)
  return rows
}

async function isHandedOn({ tx }: Act, ending: Entry): Promise<boolean> {
  const { kode_kabkota, program, periode } = ending
  const { rows } = await sql`
    select periode from hak_pindah where kode_kabkota = ${kode_kabkota} and program = ${program}
      and keluarga_id = ${holderOf(FOR_PEOPLE.includes(program), ending)} and starts_with(periode, ${monthOf(periode)})`.execute(
    tx,
  )
  return rows.length > 0
}
