import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { monthOf, periodeOf, isCorrection } from '../../../core/periode/wib.ts'
import type { Cut } from '../../../core/kepesertaan/hak/entries.ts'
import { holdLists } from '../../../core/kepesertaan/lock-lists.ts'
import type { ListAsk, Written } from '../payees/recipients.ts'
import { type ArrearsList, findBatches, findBatch, recordExits } from './susulan-store.ts'
import { oweArrears } from '../../../core/kepesertaan/hak/arrears.ts'
import { listPeriod } from '../../../core/aturan/owed-months.ts'
import { entryIn, findHistories } from '../../penetapan/public.ts'
import { findPayable, listOf } from './find-payees.ts'
import { followArrears } from './follow-arrears.ts'
import { closeCarried } from './close-carried.ts'

/** One regency's arrears list. */
type Part = Cut & { isi_daftar: ArrearsList }

/**
 * The regencies that have an arrears list of this name: those with that list, and for a month that has begun all with an
 * earlier one. So arrears also go out while no list is decided, and after a programme's end.
 */
export async function findArrearsWritten(
  act: Act,
  ask: ListAsk,
  written: readonly Written[],
): Promise<Written[]> {
  if (isCorrection(ask.periode) || ask.periode > periodeOf(act.now)) return [...written]
  const { rows } = await sql<{ kode_kabkota: string }>`
    select distinct kode_kabkota from penetapan_program
    where program = ${ask.program} and periode < ${ask.periode} and starts_with(kode_kabkota, ${ask.wilayah.slice(0, 4)})`.execute(
    act.tx,
  )
  const undecided = rows
    .filter((row) => written.every(({ kode_kabkota }) => kode_kabkota !== row.kode_kabkota))
    .map((row): Written => ({ ...row, periode_lalu: null, isRecorded: true }))
  return [...written, ...undecided].toSorted((a, b) => a.kode_kabkota.localeCompare(b.kode_kabkota))
}

/** The name of the programme's newest round, or of the newest list of a release without the ledger. */
export async function findLastRound(
  { tx }: Act,
  { kode_kabkota, program }: Omit<Cut, 'periode'>,
): Promise<string | undefined> {
  const isOwn = sql`kode_kabkota = ${kode_kabkota} and program = ${program}`
  const { rows } = await sql<{ periode: string }>`
    select periode from putaran where ${isOwn}
    union all select periode from penetapan_program where ${isOwn}
    order by periode desc limit 1`.execute(tx)
  return rows[0]?.periode
}

/** A list that has rows takes no more: whoever has paid from it would miss them, or pay it again. Nor does an outdated one. */
export async function isOpenList(act: Act, part: Part): Promise<boolean> {
  if (part.periode < ((await findLastRound(act, part)) ?? '')) return false
  const { rows } = await sql`
    select s.susulan_id from susulan_keluar k join susulan s on s.susulan_id = k.susulan_id and s.kode_kabkota = k.kode_kabkota
    where k.kode_kabkota = ${part.kode_kabkota} and k.periode = ${part.periode} and k.lewat = ${part.isi_daftar}
      and s.program = ${part.program} limit 1`.execute(act.tx)
  return rows.length === 0
}

/** As the system: an open list takes the regency's arrears that are on no list, and that it can pay today. */
export async function fillList(act: Act, part: Part): Promise<void> {
  const { kode_kabkota, program, periode, isi_daftar } = part
  await holdLists(act, kode_kabkota)
  if (!(await isOpenList(act, part))) return closeCarried(act, kode_kabkota)
  await followArrears(act, kode_kabkota)
  await oweRestOfPeriods(act, part)
  for (const ids of await findBatches(act, kode_kabkota, sql`s.program = ${program} and k.lewat is null`)) {
    const payable = await findPayable(act, await findBatch(act, kode_kabkota, ids))
    const own = payable.filter((one) => listOf(one) === isi_daftar).map((one) => ({ ...one, ...one.payee }))
    await recordExits(act, { lewat: isi_daftar, periode }, own)
  }
}

/**
 * A withheld month of a quarter or year, or one that a recorded list has missed, is payable only when no download has paid that period. Its other months
 * go along: nobody may ever take their lists, and one that is taken late would pay the whole period.
 */
async function oweRestOfPeriods(act: Act, part: Part): Promise<void> {
  const { kode_kabkota, program } = part
  if (listPeriod(program, monthOf(part.periode)).length === 1) return
  const which = sql`s.program = ${program} and k.lewat is null and not s.tambahan
    and (s.sebab = 'ditahan' or s.nilai_enc is null and s.sebab in ('hidup', 'dikabulkan', 'tertunda', 'pindah'))`
  for (const ids of await findBatches(act, kode_kabkota, which)) {
    const payable = await findPayable(act, await findBatch(act, kode_kabkota, ids))
    const histories = await findHistories(act, part, payable)
    const rest = payable.flatMap((one) =>
      listPeriod(program, one.periode)
        .filter((month) => one.sebab !== 'ditahan' || entryIn(histories.get(one.tempat_id) ?? [], month))
        .map((periode) => ({ ...one, periode })),
    )
    await oweArrears(act, rest)
  }
}

/** At most so many rows has the list in these regencies. */
export async function countArrears(act: Act, ask: ListAsk, written: readonly Written[]): Promise<number> {
  const which = sql`s.program = ${ask.program} and coalesce(k.periode, ${ask.periode}) = ${ask.periode}
    and starts_with(s.kode_desa, ${ask.wilayah})`
  let count = 0
  for (const { kode_kabkota } of written) count += (await findBatches(act, kode_kabkota, which)).flat().length
  return count
}
