import type { Act } from '../../../platform/audit/act.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import type { Anggaran } from '../../../core/kepesertaan/anggaran.ts'
import type { KriteriaBlt } from '../../../core/kepesertaan/kriteria-blt.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { findMembers } from '../../program/public.ts'
import type { Resident } from '../find-people.ts'
import { hasKriteria } from './say-kriteria.ts'

/** UU 13/1998. */
const OLD_AGE = 60

/** The criteria to which the register's facts can point. It knows nothing of a lost livelihood. */
export type KriteriaSign = Extract<KriteriaBlt, 'lansia_tunggal' | 'sakit_disabilitas' | 'perempuan_kepala'>

/** By family, what points to a criterion of BLT. `residents`: all living members of those families. */
export async function findKriteriaSigns(
  act: Act,
  anggaran: Anggaran,
  residents: readonly Resident[],
): Promise<Map<string, KriteriaSign[]>> {
  if (!hasKriteria(anggaran)) return new Map()
  const families = Map.groupBy(residents, ({ keluarga_id }) => keluarga_id)
  const today = dateOf(act.now)
  const ill = await findIll(act, anggaran, [...families.keys()], today)
  const bornBy = `${Number(today.slice(0, 4)) - OLD_AGE}${today.slice(4)}`
  // of somebody without a known family, nobody knows whether they live alone
  const isOld = ({ tanggal_lahir, keluarga_id, individu_id }: Resident): boolean =>
    tanggal_lahir !== null && tanggal_lahir <= bornBy && keluarga_id !== individu_id
  const signs = new Map<string, KriteriaSign[]>()
  for (const [keluarga_id, members] of families) {
    const own: KriteriaSign[] = []
    if (members.length === 1 && members.every(isOld)) own.push('lansia_tunggal')
    if (members.some(({ individu_id }) => ill.has(individu_id))) own.push('sakit_disabilitas')
    if (members.some(({ isWomanHead }) => isWomanHead)) own.push('perempuan_kepala')
    signs.set(keluarga_id, own)
  }
  return signs
}

/** In a regency's register a village may not read anybody's health, nor learn it from an order. */
async function findIll(
  act: Act,
  { kode_kabkota }: Anggaran,
  keluargaIds: readonly string[],
  today: string,
): Promise<Set<string>> {
  if (!isVillageRegister(act) || keluargaIds.length === 0) return new Set()
  const families = keluargaIds.map((keluarga_id) => ({ keluarga_id, kode_kabkota }))
  const members = await findMembers(act, families, today)
  return new Set(members.flatMap((one) => (one.disabilitas || one.sakit_menahun ? one.records : [])))
}
