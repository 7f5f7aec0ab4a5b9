import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { type Owed, oweArrears } from '../../core/kepesertaan/hak/arrears.ts'
import { type Cut, type Entry, holderOf } from '../../core/kepesertaan/hak/entries.ts'
import { findRounds } from '../../core/kepesertaan/hak/rounds.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { isCorrection, monthOf } from '../../core/periode/wib.ts'
import { findHistories, isFirstMonth, pricePeriod } from './period-price.ts'
import { FOR_PEOPLE } from '../program/load-programs.ts'
import { listPeriod } from './owed-months.ts'

interface Ending extends Entry {
  isMerged: boolean
}

type List = Cut & Record<'wilayah' | 'berkas_id', string>

/** Which of these entries' places a download of that list's month had. */
type FindCarried = (periode: string, entries: readonly Entry[]) => Promise<ReadonlySet<string>>

/**
 * A correction takes no month away, but has no payable row for a place that it ends. So its download withholds that month,
 * unless an earlier one carried it. Whether a mover's new regency pays a quarter or year is known only after it, so the downloads
 * of the next one look again.
 */
export async function oweEnded(act: Act, list: List, findCarried: FindCarried): Promise<void> {
  for (const periode of await findLastCorrections(act, list)) {
    const earlier = { ...list, periode }
    const movers = (await findEndings(act, earlier)).filter(({ sebab }) => sebab === 'pindah')
    await oweEndings(act, earlier, movers, findCarried)
  }
  if (isCorrection(list.periode)) await oweEndings(act, list, await findEndings(act, list), findCarried)
}

/** Each month's last correction, in the last quarter or year before this list's that had a list. */
async function findLastCorrections(act: Act, list: Cut): Promise<string[]> {
  const [first, second] = listPeriod(list.program, monthOf(list.periode))
  if (!first || !second) return []
  const lists = (await findRounds(act, list)).flatMap(({ periode }) => (periode < first ? periode : []))
  const last = lists.at(-1)
  if (!last) return []
  return listPeriod(list.program, monthOf(last)).flatMap(
    (month) => lists.findLast((one) => isCorrection(one) && monthOf(one) === month) ?? [],
  )
}

async function oweEndings(
  act: Act,
  list: List,
  endings: readonly Ending[],
  findCarried: FindCarried,
): Promise<void> {
  const month = monthOf(list.periode)
  const histories = await findHistories(act, list, endings)
  const carried = await findCarried(list.periode, [...histories.values()].flat())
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
    // the new regency's next list pays the whole quarter or year, if it is one of that period
    const last = period.at(-1) ?? month
    if (last !== month && (await isHandedOn(act, ending)) && !(await isTakenAfter(act, ending, last)))
      continue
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

/** Did the new regency first list this place after the month `last`? */
async function isTakenAfter(act: Act, ending: Entry, last: string): Promise<boolean> {
  const { kode_kabkota, program, tempat_id, keluarga_id, individu_id, periode } = ending
  const { rows: moves } = await sql<{ kode: string }>`
    select distinct p.kode_kabkota_tujuan as kode from individu i
    join pindah p on p.pindah_id = i.pindah_id and p.kode_kabkota = i.kode_kabkota
    where i.kode_kabkota = ${kode_kabkota} and i.individu_id = any (${individu_id}::uuid || array(
      select individu_id from anggota_keluarga where kode_kabkota = ${kode_kabkota} and keluarga_id = ${keluarga_id}))`.execute(
    act.tx,
  )
  for (const { kode } of moves) {
    const taken = sql`
      select dipakai from pindah_program
      where kode_kabkota = ${kode} and program = ${program} and tempat_id = ${tempat_id}
        and starts_with(terakhir, ${monthOf(periode)}) and left(dipakai, 7) > ${last}`
    const { rows } = await withScope(act, SCOPE.movedTo(kode), () => taken.execute(act.tx))
    if (rows.length > 0) return true
  }
  return false
}
