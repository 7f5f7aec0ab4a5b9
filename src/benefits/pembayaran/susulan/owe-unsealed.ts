import { sql } from 'kysely'
import { oweArrears } from '../../../core/kepesertaan/hak/arrears.ts'
import { type Cut, findMonthsLines, holderOf } from '../../../core/kepesertaan/hak/entries.ts'
import { holdLists } from '../../../core/kepesertaan/lock-lists.ts'
import { monthOf, nextPeriode, periodeOf, previousPeriode } from '../../../core/periode/wib.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { oweDebt } from '../../penetapan/owed/owe-debt.ts'
import { listPeriod } from '../../penetapan/owed/owed-months.ts'
import { findHistories, pricePeriod } from '../../penetapan/owed/period-price.ts'
import { isDecidedMonthly, SERVED } from '../../program/load-programs.ts'
import type { Program } from '../../program/program.ts'
import { findDownloads } from '../list/download-store.ts'
import { findCarriedIds, lockWithholding } from '../withhold.ts'

/** Row `k` of `segel_kotak`: a tick had sealed her, that has ended, and a month may still turn out to be lost. */
export const IS_UNSETTLED = sql`k.dibuka_pada is not null and not k.disusulkan`

interface Unsealed {
  record_id: string
  /** The record that hers was merged into, or her own. */
  individu_id: string
  usulan_id: string
  /** The family that her proposal made. */
  keluarga_id: string
  terdaftar_sejak: string | null
  created_at: Date
  dibuka_pada: Date
}

interface Regency {
  kode_kabkota: string
  people: readonly Unsealed[]
}

/** Owes the months that a ticked box has cost people, as the system. Each is looked at again until none is in doubt. */
export async function oweUnsealed(act: Act, kode_kabkota: string): Promise<void> {
  const { rows: people } = await sql<Unsealed>`
    select k.individu_id as record_id, coalesce(i.digabung_ke, i.individu_id) as individu_id, k.usulan_id, p.keluarga_id,
      i.terdaftar_sejak, p.created_at, k.dibuka_pada
    from segel_kotak k join individu i on i.individu_id = k.individu_id and i.kode_kabkota = k.kode_kabkota
    join perkara p on p.perkara_id = k.usulan_id and p.kode_kabkota = k.kode_kabkota
    where k.kode_kabkota = ${kode_kabkota} and ${IS_UNSETTLED} order by p.created_at, k.dibuka_pada`.execute(
    act.tx,
  )
  if (people.length === 0) return
  const rules = SERVED.filter(isDecidedMonthly)
  // in the order of a download
  for (const { program } of rules) await lockWithholding(act, { kode_kabkota, program })
  await holdLists(act, kode_kabkota)
  const open: string[] = []
  for (const rule of rules) {
    open.push(...(await oweUntaken(act, { kode_kabkota, people }, rule)))
    open.push(...(await oweUnranked(act, { kode_kabkota, people }, rule)))
  }
  const settled = people.flatMap(({ record_id, individu_id }) =>
    open.includes(individu_id) ? [] : record_id,
  )
  await sql`update segel_kotak set disusulkan = true
    where individu_id = any (${settled}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
}

/**
 * The periods for which a bank's list left her place to the head, and no download has had it. As withheld months, no later
 * download pays them too. Returns the payees with such a period that is not over: a list of it may still pay them.
 */
async function oweUntaken(
  act: Act,
  { kode_kabkota, people }: Regency,
  { program, isPersonal }: Program,
): Promise<string[]> {
  const today = { kode_kabkota, program, periode: periodeOf(act.now) }
  const downloads = await findDownloads(act, today, periodeOf(people[0]?.created_at ?? act.now))
  const lastDecided = monthOf((await findDecided(act, today)).at(-1) ?? today.periode)
  const payees = people.map(({ individu_id }) => individu_id)
  const open: string[] = []
  const banks = downloads.filter(({ isi_daftar, tempat }) => isi_daftar !== 'dilindungi' && tempat?.length)
  for (const [month, taken] of Map.groupBy(banks, ({ periode }) => monthOf(periode))) {
    const period = listPeriod(program, month)
    const lines = await findMonthsLines(act, { ...today, periode: month }, payees)
    for (const place of lines) {
      const download = taken.findLast(({ tempat }) => tempat?.includes(holderOf(isPersonal, place)))
      if (!download) continue
      const last = period.at(-1) ?? month
      if (last >= (download.isRecorded ? today.periode : lastDecided)) {
        open.push(place.individu_id)
        continue
      }
      const histories = await findHistories(act, { ...today, periode: `${last}.999` }, [place])
      const history = histories.get(place.tempat_id) ?? []
      const { isRecorded, urutan, ...list } = download
      const part = {
        ...list,
        periode_lalu: null,
        ...(isRecorded && { isRecorded }),
        ...(urutan && { urutan }),
      }
      if ((await findCarriedIds(act, part, history)).size > 0) continue
      const nilai = place.nilai_enc && (pricePeriod(act, history, period) ?? 0)
      await oweArrears(
        act,
        period.map((periode) => ({
          ...place,
          periode,
          sebab: 'ditahan',
          dasar_id: download.berkas_id,
          nilai,
        })),
      )
    }
  }
  return open
}

interface Line {
  keluarga_id: string
  individu_id: string
  kode_desa: string
  periode: string
  isPlaced: boolean
  isUnranked: boolean
}

/**
 * Pusdatin's list of families to rank leaves sealed ones out. If the first list that knows her decile gives her a place, she is
 * owed the months that she waited for it, but for the month of her listing, in which anybody waits. Returns who still waits.
 */
async function oweUnranked(act: Act, regency: Regency, rule: Program): Promise<string[]> {
  const { program, isPersonal } = rule
  const lists = await findDecided(act, { ...regency, program })
  const linesOf = Map.groupBy(await findLines(act, regency, program, lists), (line) =>
    holderOf(isPersonal, line),
  )
  const open: string[] = []
  for (const person of regency.people) {
    const { individu_id, usulan_id: dasar_id, terdaftar_sejak, dibuka_pada } = person
    const lines = linesOf.get(holderOf(isPersonal, person)) ?? []
    const first = lines.find(({ isPlaced, isUnranked }) => isPlaced || isUnranked)
    if (!first?.isUnranked) continue
    const due = nextPeriode(monthOf(terdaftar_sejak ?? first.periode))
    const dari = monthOf(first.periode) > due ? monthOf(first.periode) : due
    if (dari > periodeOf(dibuka_pada)) continue
    // a list has no line for a family that it does not consider
    const waited = new Set(lines.flatMap(({ periode, isUnranked }) => (isUnranked ? periode : [])))
    const next = lists.find((periode) => periode > first.periode && !waited.has(periode))
    if (next === undefined) open.push(individu_id)
    const ranked = lines.find(({ periode }) => periode === next)
    if (!ranked?.isPlaced) continue
    await oweDebt(act, {
      individu_id: ranked.individu_id,
      program,
      dari,
      sampai: previousPeriode(monthOf(ranked.periode)),
      sebab: 'tertunda',
      dasar_id,
      digabung_ke: null,
      hasMoved: false,
      kode_desa: ranked.kode_desa,
      kode_kabkota: regency.kode_kabkota,
    })
  }
  return open
}

/** What each decided list said about these people's families, oldest first. */
async function findLines(
  act: Act,
  { kode_kabkota, people }: Regency,
  program: string,
  lists: readonly string[],
): Promise<Line[]> {
  const { rows } = await sql<Line>`
    select keluarga_id, individu_id, kode_desa, periode, nomor is not null as "isPlaced",
      nomor is null and alasan = 'program.menunggu_desil' as "isUnranked"
    from penetapan_butir where kode_kabkota = ${kode_kabkota} and program = ${program} and periode = any (${lists}::text[])
      and keluarga_id = any (${people.map(({ keluarga_id }) => keluarga_id)}::uuid[])
    order by periode`.execute(act.tx)
  return rows
}

/** The names of a programme's decided lists, oldest first. */
async function findDecided({ tx }: Act, { kode_kabkota, program }: Omit<Cut, 'periode'>): Promise<string[]> {
  const { rows } = await sql<{ periode: string }>`
    select periode from penetapan_program where kode_kabkota = ${kode_kabkota} and program = ${program}
    order by periode`.execute(tx)
  return rows.map(({ periode }) => periode)
}
