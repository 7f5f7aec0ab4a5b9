import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { type Rank, readDesilCell } from '../../../core/penduduk/desil.ts'
import { recordDesilBulk } from '../../../core/penduduk/hunian/hunian-store.ts'
import type { NewDesil } from '../../../core/penduduk/keluarga/keluarga.ts'
import type { Impor } from '../store/impor-store.ts'
import { type ExtraColumns, readExtra } from '../read/layout/extra-columns.ts'

/** The welfare tenth in a row: 1 to 10, a range, or null for a family without a rank. Null when the file has no such column, or something else stands there. */
export function readDesil(
  cells: readonly string[],
  extra: ExtraColumns,
  { asal, tanggal }: Pick<Impor, 'asal' | 'tanggal'>,
): (Rank & Omit<NewDesil, 'keluarga_id' | 'kode_kabkota'>) | null {
  const rank = extra.has('desil') ? readDesilCell(readExtra(cells, extra, 'desil')) : null
  return rank && { sumber: asal ?? 'impor', versi: tanggal, tanggal, ...rank }
}

/**
 * Stores one tenth for each family, and returns how many are new. A version is never changed: where it has no rank, because
 * the cell was not understood then, the rank goes into a version right after it.
 */
export async function recordRanks(
  act: Act,
  found: readonly NewDesil[],
  { impor_id }: Pick<Impor, 'impor_id'>,
): Promise<number> {
  const ranks = onePerFamily(found).map((one) => ({ ...one, impor_id }))
  const [first] = ranks
  if (!first) return 0
  const { rows } = await sql<{ keluarga_id: string }>`
    select keluarga_id from desil where keluarga_id = any (${ranks.map((one) => one.keluarga_id)}::uuid[])
      and sumber = ${first.sumber} and versi = ${first.versi} and desil is null`.execute(act.tx)
  const unranked = new Set(rows.map((row) => row.keluarga_id))
  return recordDesilBulk(
    act,
    ranks.map((one) =>
      one.desil !== null && unranked.has(one.keluarga_id) ? { ...one, versi: `${one.versi}.1` } : one,
    ),
  )
}

/** One tenth for each family: the first that a row tells. Often only the head's row does. */
function onePerFamily(found: readonly NewDesil[]): NewDesil[] {
  const known = new Map<string, NewDesil>()
  for (const one of found)
    if ((known.get(one.keluarga_id)?.desil ?? null) === null) known.set(one.keluarga_id, one)
  return [...known.values()]
}
