import type { Comparison } from '../../../core/kepesertaan/hak/compare-lines.ts'
import { type Cut, placesSql } from '../../../core/kepesertaan/hak/entries.ts'
import type { Act } from '../../../platform/audit/act.ts'
import type { Former } from './former-holders.ts'
import { findSent } from './sent-rounds.ts'

interface Pinned {
  /** With the village that each keeps for this month. */
  changed: Comparison['changed']
  /** The holders who keep this month, although their heir has the place. */
  holders: Set<string>
}

/**
 * Lists can be taken village by village. A place that enters or leaves the region of a list that has gone out would be on
 * two lists or on none, so it stays where it was for this month.
 */
export async function pinToVillages(
  act: Act,
  list: Cut,
  { begun, changed, ended }: Comparison,
  formers: ReadonlyMap<string, readonly Former[]>,
): Promise<Pinned> {
  const regions = (await findSent(act, list))
    .filter(({ periode, isi_daftar }) => periode === list.periode && isi_daftar !== 'dilindungi')
    .map(({ wilayah }) => wilayah)
  if (regions.length === 0) return { changed, holders: new Set() }
  const isCrossing = (from: string | undefined, to: string): from is string =>
    from !== undefined && regions.some((one) => from.startsWith(one) !== to.startsWith(one))
  const tempatIds = changed.map(({ tempat_id }) => tempat_id)
  const { rows: before } = await placesSql(list, tempatIds).execute(act.tx)
  const villageOfPlace = new Map(before.map((one) => [one.tempat_id, one.kode_desa]))
  const villageOfHolder = new Map(ended.map((one) => [one.keluarga_id, one.kode_desa]))
  const crossed = begun.flatMap(({ keluarga_id, kode_desa }) =>
    (formers.get(keluarga_id) ?? []).filter(({ id }) => isCrossing(villageOfHolder.get(id), kode_desa)),
  )
  return {
    changed: changed.map((place) => {
      const from = villageOfPlace.get(place.tempat_id)
      return isCrossing(from, place.kode_desa) ? { ...place, kode_desa: from } : place
    }),
    holders: new Set(crossed.map(({ id }) => id)),
  }
}
