import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { HUBUNGAN } from './keluarga.ts'
import { findFaktaBulk } from '../open-individu.ts'

const { kepala_keluarga, suami, istri, anak, menantu, orang_tua, mertua } = HUBUNGAN

/** By what somebody is to the head of the family: what their husband or wife is to the head. */
const SPOUSE_OF: Readonly<Partial<Record<number, readonly number[]>>> = {
  [kepala_keluarga]: [suami, istri],
  [suami]: [kepala_keluarga],
  [istri]: [kepala_keluarga],
  [anak]: [menantu],
  [menantu]: [anak],
  [orang_tua]: [orang_tua],
  [mertua]: [mertua],
}

/**
 * Who lives in one family with this person as their husband or wife and has this marital status. A head may have two wives. Where two
 * couples of children live with their parents, the family card does not say who belongs to whom: then it is nobody.
 */
export async function findSpouses(
  act: Act,
  records: readonly string[],
  status_kawin: number,
): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string; hubungan_keluarga: number | null; own: number | null }>`
    select b.individu_id, b.hubungan_keluarga, a.hubungan_keluarga as own from anggota_keluarga a
    join anggota_keluarga b on b.keluarga_id = a.keluarga_id and b.kode_kabkota = a.kode_kabkota and b.sampai is null
    where a.individu_id = any (${records}::uuid[]) and a.sampai is null and b.individu_id <> a.individu_id`.execute(
    act.tx,
  )
  const found = rows.filter((one) => SPOUSE_OF[one.own ?? 0]?.includes(one.hubungan_keluarga ?? 0))
  const ids = found.map((one) => one.individu_id)
  const facts = await findFaktaBulk(act, ids)
  const spouses = ids.filter((id) => facts.get(id)?.status_kawin === status_kawin)
  return spouses.length > 1 && found[0]?.own !== kepala_keluarga ? [] : spouses
}
