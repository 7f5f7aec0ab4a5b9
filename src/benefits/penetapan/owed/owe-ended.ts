import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { type Owed, oweArrears } from '../../../core/kepesertaan/hak/arrears.ts'
import { type Cut, type Entry } from '../../../core/kepesertaan/hak/entries.ts'
import { findRounds } from '../../../core/kepesertaan/hak/rounds.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { isCorrection, monthOf } from '../../../core/periode/wib.ts'
import { findHistories, isFirstMonth, pricePeriod } from './period-price.ts'
import { FOR_PEOPLE } from '../../program/load-programs.ts'
import { findOpenLists } from '../penetapan-store.ts'
import { listPeriod } from './owed-months.ts'

interface Ending extends Entry {
  isMerged: boolean
}

/** `isOver`: a later quarter or year has a list. */
type List = Cut & Record<'wilayah' | 'berkas_id', string> & { isOver?: boolean }

/** Which of these entries' places a payer has in that list's period. */
type SettleSent = (periode: string, entries: readonly Entry[]) => Promise<ReadonlySet<string>>

/**
 * A correction takes no month away, but has no payable row for a place that it ends. So its download withholds that month,
 * unless an earlier one carried it. Whether a mover's new regency pays a quarter or year is known only after it, so the downloads
 * of later ones look again.
 */
export async function oweEnded(act: Act, list: List, settleSent: SettleSent): Promise<void> {
  for (const periode of await findLastCorrections(act, list)) {
    const earlier = { ...list, periode, isOver: true }
    const movers = (await findEndings(act, earlier)).filter(({ sebab }) => sebab === 'pindah')
    await oweEndings(act, earlier, movers, settleSent)
  }
  if (isCorrection(list.periode)) await oweEndings(act, list, await findEndings(act, list), settleSent)
}

/** Each month's last correction, in the quarters or years before this list's. */
async function findLastCorrections(act: Act, list: Cut): Promise<string[]> {
  const [first, second] = listPeriod(list.program, monthOf(list.periode))
  if (!first || !second) return []
  const rounds = (await findRounds(act, list)).filter(
    ({ periode }) => periode < first && isCorrection(periode),
  )
  return [...new Map(rounds.map(({ periode }) => [monthOf(periode), periode])).values()]
}

async function oweEndings(
  act: Act,
  list: List,
  endings: readonly Ending[],
  settleSent: SettleSent,
): Promise<void> {
  const month = monthOf(list.periode)
  const histories = await findHistories(act, list, endings)
  const carried = await settleSent(
    list.periode,
    endings.filter(({ tempat_id }) => histories.get(tempat_id)?.at(-1)?.berjalan === false),
  )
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
    if (last !== month && (await mayBePaidElsewhere(act, list, ending, last))) continue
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

/** Who holds a place, in one regency. */
type Holding = Pick<Entry, 'kode_kabkota' | 'keluarga_id' | 'individu_id'>

/** Has a regency on the place's way listed it up to the month `last`, or may one still? */
async function mayBePaidElsewhere(act: Act, { isOver }: List, ending: Entry, last: string): Promise<boolean> {
  const way: Holding[] = [ending]
  const seen = new Set<string>()
  for (const from of way)
    for (const kode of await withScope(act, SCOPE.movedTo(from.kode_kabkota), () => findMoves(act, from))) {
      if (seen.has(kode)) continue
      seen.add(kode)
      const mayPay = await withScope(act, SCOPE.movedTo(kode), async () => {
        const arrivals = await findArrivals(act, kode, ending, last)
        way.push(...arrivals)
        if (arrivals.length === 0) return false
        if (!isOver || arrivals.some(({ isListed }) => isListed)) return true
        if (arrivals.every(({ dipakai }) => dipakai !== null)) return false
        return (await findOpenLists(act)).some(({ kabkota }) => kabkota.includes(kode))
      })
      if (mayPay) return true
    }
  return false
}

/** The regencies to which this family's people have gone. */
async function findMoves(
  { tx }: Act,
  { kode_kabkota, keluarga_id, individu_id }: Holding,
): Promise<string[]> {
  const { rows } = await sql<{ kode: string }>`
    select distinct p.kode_kabkota_tujuan as kode from individu i
    join pindah p on p.pindah_id = i.pindah_id and p.kode_kabkota = i.kode_kabkota
    where i.kode_kabkota = ${kode_kabkota} and i.individu_id = any (${individu_id}::uuid || array(
      select individu_id from anggota_keluarga where kode_kabkota = ${kode_kabkota} and keluarga_id = ${keluarga_id}))`.execute(
    tx,
  )
  return rows.map(({ kode }) => kode)
}

/** `dipakai`: the list that took it over. `isListed`: that is one up to `last`, and has it, or a place that it went into. */
type Arrival = Holding & { dipakai: string | null; isListed: boolean }

async function findArrivals({ tx }: Act, kode: string, ending: Entry, last: string): Promise<Arrival[]> {
  const { program, tempat_id, periode } = ending
  const { rows } = await sql<Omit<Arrival, 'isListed'>>`
    select kode_kabkota, keluarga_id, individu_id, dipakai from pindah_program
    where kode_kabkota = ${kode} and program = ${program} and tempat_id = ${tempat_id}
      and starts_with(terakhir, ${monthOf(periode)})`.execute(tx)
  const holder = sql.ref(FOR_PEOPLE.includes(program) ? 'individu_id' : 'keluarga_id')
  const arrivals: Arrival[] = []
  for (const row of rows) {
    const list = sql`kode_kabkota = ${kode} and program = ${program} and periode = ${row.dipakai ?? ''}
      and left(periode, 7) <= ${last}`
    const lines = await sql`
      select periode from hak where ${list} and berjalan and tempat_id = ${tempat_id}
      union all select periode from penetapan_butir where ${list} and nomor is not null
        and ${holder} = any (${row.individu_id}::uuid || array(
          select keluarga_id from anggota_keluarga where kode_kabkota = ${kode} and individu_id = ${row.individu_id}))`.execute(
      tx,
    )
    arrivals.push({ ...row, isListed: lines.rows.length > 0 })
  }
  return arrivals
}
