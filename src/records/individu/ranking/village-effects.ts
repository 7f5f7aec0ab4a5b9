import type { Act } from '../../../platform/audit/act.ts'
import { findMedan, MEDAN } from '../../../core/wilayah/medan.ts'
import { findFamilies } from './due-families.ts'
import { type DayEffect, effectOfDay } from './rank-families.ts'

/** What the next day of visits would change in each of these villages. It reads all their families. */
export async function estimateVillageEffects(
  act: Act,
  villages: Iterable<string>,
): Promise<Map<string, DayEffect>> {
  const effects = new Map<string, DayEffect>()
  for (const kode_desa of villages) {
    const free = (await findFamilies(act, kode_desa)).filter(({ isAssigned }) => !isAssigned)
    effects.set(kode_desa, effectOfDay(free, MEDAN[await findMedan(act, kode_desa)]))
  }
  return effects
}
