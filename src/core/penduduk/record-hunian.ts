import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { Sumber } from './individu.ts'
import type { Kriteria262, NewHunian } from './keluarga.ts'

/** The answers to the criteria of Kepmensos 262/HUK/2022, as seen at a family's dwelling on a given day. */
export interface Hunian262 extends Kriteria262, Sumber {
  keluarga_id: string
  kode_kabkota: string
}

/**
 * Adds a new version of families' dwellings. Earlier versions stay, and facts that a visit does not ask for (floor,
 * roof ...) keep their last value. Returns the dwellings' ids by family. If members of one family are visited at the
 * same time, the second call waits and continues from the first one's version. Errors: a family that occurs twice.
 */
export async function recordHunian262(
  act: Act,
  seen: readonly Hunian262[],
): Promise<ReadonlyMap<string, string>> {
  const ids = seen.map(({ keluarga_id }) => keluarga_id)
  for (const kode_kabkota of new Set(seen.map((hunian) => hunian.kode_kabkota)))
    await sql`select from keluarga where keluarga_id = any(${ids}::uuid[]) and kode_kabkota = ${kode_kabkota}
      order by keluarga_id for no key update`.execute(act.tx)
  const { rows } = await sql<NewHunian & { versi: number }>`
    select distinct on (keluarga_id, kode_kabkota) hunian_id, keluarga_id, versi, lantai, dinding, atap, air, penerangan,
      daya, jamban, luas_lantai, aset
    from hunian where keluarga_id = any(${ids}::uuid[]) order by keluarga_id, kode_kabkota, versi desc`.execute(
    act.tx,
  )
  const lastOf = new Map(rows.map((row) => [row.keluarga_id, row]))
  const written = seen.map((hunian) => {
    const last = lastOf.get(hunian.keluarga_id)
    const hunian_id = last?.hunian_id ?? uuidFrom('hunian', hunian.keluarga_id)
    return { ...NOT_ASKED, ...last, ...hunian, hunian_id, versi: (last?.versi ?? 0) + 1 }
  })
  await insertRows(act.tx, 'hunian', written)
  return new Map(written.map((row) => [row.keluarga_id, row.hunian_id]))
}

const NOT_ASKED = {
  ...{ lantai: null, dinding: null, atap: null, air: null, penerangan: null, daya: null, jamban: null },
  ...{ luas_lantai: null, aset: null },
}
