import type { Act } from '../../platform/audit/act.ts'
import { withPlan } from '../../platform/db/plans.ts'
import { worthOf } from '../../core/kepesertaan/hak/arrears.ts'
import { type Entry, type Cut, findEntries, holderOf } from '../../core/kepesertaan/hak/entries.ts'
import { monthOf } from '../../core/periode/wib.ts'
import type { Program } from '../program/program.ts'
import { listPeriod, MONTHS_IN } from '../penetapan/owed-months.ts'

/**
 * The rate at which a place's quarter or year is paid: that of its first month in it, as last corrected. `history`: its entries,
 * oldest first. Null: none has an amount.
 */
export function pricePeriod(act: Act, history: readonly Entry[], months: readonly string[]): number | null {
  for (const month of months) {
    const entry = entryIn(history, month)
    // earlier releases listed a place without a component at Rp0
    const nilai = entry && worthOf(act, entry)
    if (nilai) return nilai
  }
  return null
}

/** The entry by which a place has a month. A correction takes no month away that was decided. */
export function entryIn(history: readonly Entry[], month: string): Entry | undefined {
  return [`${month}.999`, month]
    .map((list) => history.findLast(({ periode }) => periode <= list))
    .find((one) => one?.berjalan)
}

/** By place: the entries of a cut for the places that these families have held. */
export async function findHistories(
  act: Act,
  { kode_kabkota, program, periode }: Cut,
  holders: readonly Pick<Entry, 'keluarga_id'>[],
): Promise<Map<string, Entry[]>> {
  if (holders.length === 0) return new Map()
  const families = holders.map(({ keluarga_id }) => keluarga_id)
  const entries = await withPlan(act, 'byKeys', () => findEntries(act, kode_kabkota, families))
  const own = entries.filter((one) => one.program === program && one.periode <= periode)
  return Map.groupBy(own, ({ tempat_id }) => tempat_id)
}

/** Returns the rupiah that a holder on this list is paid for its whole quarter or year. `listed`: the list's own yearly rate. */
export async function findInstalments(
  act: Act,
  list: Cut,
  { isPersonal, komponen }: Program,
  lines: readonly Pick<Entry, 'keluarga_id' | 'nilai_enc'>[],
): Promise<(holder: string, listed: number) => number | null> {
  if (komponen.length === 0) return () => null
  const months = listPeriod(list.program, monthOf(list.periode))
  const later = months[0] === list.periode ? [] : lines.filter(({ nilai_enc }) => nilai_enc)
  const rates = new Map<string, number | null>()
  for (const history of (await findHistories(act, list, later)).values()) {
    const last = history.at(-1)
    if (last?.berjalan) rates.set(holderOf(isPersonal, last), pricePeriod(act, history, months))
  }
  return (holder, listed) => Math.round(((rates.get(holder) ?? listed) * months.length) / MONTHS_IN.tahun)
}
