import type { Terms } from '../../../core/kepesertaan/hak/entries.ts'
import { findFamilyCards, findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import type { Act } from '../../../platform/audit/act.ts'

type Place = Pick<Terms, 'keluarga_id' | 'individu_id'>

/**
 * The card of the family that holds each place, wherever its payee has been put since. A place without a family has its
 * payee's card.
 */
export async function findCards(
  act: Act,
  places: readonly Place[],
): Promise<(place: Place) => string | null> {
  const own = places.flatMap((one) => (one.keluarga_id === one.individu_id ? one.individu_id : []))
  const ofPeople = own.length > 0 ? await findNoKkBulk(act, own) : undefined
  const ofFamilies = await findFamilyCards(
    act,
    places.map(({ keluarga_id }) => keluarga_id),
  )
  return ({ keluarga_id }) => ofFamilies.get(keluarga_id) ?? ofPeople?.get(keluarga_id) ?? null
}
