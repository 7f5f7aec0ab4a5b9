import type { Act } from '../../../platform/audit/act.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { listVillageActRoles, VILLAGE_ROLES, villagePostOf } from '../../petugas/village-preset.ts'

/**
 * A village's head holds roles in which a regency's officer may begin an act, but has no head above him. Problem
 * desa.operator_dahulu when the operator has none of the `second` roles for this act.
 */
export function requireVillageSecond(
  act: Pick<Act, 'actor' | 'luar'>,
  tindakan: string,
  second: readonly string[],
): void {
  if (!isVillageRegister(act) || villagePostOf(act.actor) !== 'head') return
  const roles = VILLAGE_ROLES.operator
  const offered = listVillageActRoles({ peran: roles[0], roles }, tindakan)
  if (!offered.some((peran) => second.includes(peran))) throw new Problem('desa.operator_dahulu')
}
