import type { Act } from '../../platform/audit/act.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { OpenModel, LinkRecord } from '../linkage/score-online.ts'
import { recordModel } from './model-store.ts'
import type { NewPasangan } from './pasangan-store.ts'
import { loadRecords } from './record-store.ts'

/**
 * Two records by their ids, the lower one first, and their regencies. `kode_kabkota_lain` is null when both are in
 * the same one.
 */
export type Both = Pick<
  NewPasangan,
  'individu_id' | 'individu_id_lain' | 'asal' | 'kode_kabkota' | 'kode_kabkota_lain'
>

/**
 * Scores pairs with the current model. `isHeavy`: at or above its threshold. Pairs with a record that can't be read
 * (its key was erased, or it is outside the session's regencies) are left out.
 */
export async function weighPasangan(
  act: Act,
  padan: OpenModel,
  list: readonly Both[],
): Promise<(NewPasangan & { isHeavy: boolean })[]> {
  await recordModel(act, padan)
  const cells = await loadRecords(act, [
    ...new Set(list.flatMap(({ individu_id, individu_id_lain }) => [individu_id, individu_id_lain])),
  ])
  const encoded = new Map<string, LinkRecord>()
  for (const [id, record] of cells) encoded.set(id, padan.encode(record))
  return list.flatMap((berdua) => {
    const [a, b] = [encoded.get(berdua.individu_id), encoded.get(berdua.individu_id_lain)]
    if (!a || !b) return []
    const nilai = padan.score(a, b)
    const taraf = Object.fromEntries(nilai.fields.map((field) => [field.kolom, field.taraf]))
    const pasangan_id = uuidFrom('pasangan', berdua.individu_id, berdua.individu_id_lain)
    return [{ ...berdua, pasangan_id, bobot: nilai.bits, taraf, model: padan.nama, isHeavy: nilai.padan }]
  })
}

/** A new record and that of the person who it may be, in one regency. */
export function pairOf(
  asal: Both['asal'],
  {
    individu_id: one,
    pemilik_id: other,
    kode_kabkota,
  }: { individu_id: string; pemilik_id: string; kode_kabkota: string },
): Both {
  const [individu_id, individu_id_lain] = one < other ? [one, other] : [other, one]
  return { individu_id, individu_id_lain, asal, kode_kabkota, kode_kabkota_lain: null }
}
