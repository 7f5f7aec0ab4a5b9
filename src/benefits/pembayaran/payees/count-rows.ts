import type { Act } from '../../../platform/audit/act.ts'
import { isArrearsList } from '../susulan/susulan-store.ts'
import { countArrears } from '../susulan/arrears-list.ts'
import { type ListAsk, BY_SEALING, type Written } from './recipients.ts'
import { walkVillages, countVillages } from './walk-villages.ts'
import { findListed, isShown } from './find-listed.ts'

/** Has the list more rows than this? It is read only when the counts of its villages leave a doubt, and only that far. */
export async function isLongerThan(
  act: Act,
  ask: ListAsk,
  written: readonly Written[],
  most: number,
): Promise<boolean> {
  if (isArrearsList(ask.isi_daftar)) return (await countArrears(act, ask, written)) > most
  let bothMonths = 0
  for (const regency of written) {
    for (const { jumlah } of await countVillages(act, ask, regency)) bothMonths += jumlah
    if (bothMonths > most) break
  }
  if (bothMonths <= most) return false
  let rows = 0
  for await (const { wanted, villages } of walkVillages((fn) => fn(act), ask, written, BY_SEALING)) {
    rows += (await findListed(act, wanted, villages)).filter((one) => isShown(ask, one)).length
    if (rows > most) return true
  }
  return false
}
