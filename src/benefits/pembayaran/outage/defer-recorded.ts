import type { Comparison } from '../../../core/kepesertaan/hak/compare-lines.ts'
import { type Entry, findEntries } from '../../../core/kepesertaan/hak/entries.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { isCutOff, isKeptToReach } from '../../../platform/db/reach.ts'
import type { Ending } from '../recorded/find-endings.ts'
import { findUntraceable } from '../recorded/find-heirs.ts'
import { type Former, findArrivedHolders } from '../recorded/former-holders.ts'
import { deferPlaces, type DeferringList } from './deferred.ts'

interface Differences extends Pick<Comparison, 'begun' | 'ended'> {
  formers: ReadonlyMap<string, readonly Former[]>
  endings: ReadonlyMap<string, Ending>
}

export function hasCutOffFormer({ tx }: Act, chain: readonly Former[] = []): boolean {
  return chain.some(({ kode_kabkota }) => isCutOff(tx, kode_kabkota))
}

/** Returns the holders whose place must neither begin nor end while a regency is cut off: it would lose its id, and so its order. */
export async function deferBooking(
  act: Act,
  list: DeferringList,
  { begun, ended, formers, endings }: Differences,
): Promise<Set<string>> {
  if (!isKeptToReach(act.tx)) return new Set()
  const { kode_kabkota, program, periode, deferred } = list
  const leaving = new Set(ended.map(({ keluarga_id }) => keluarga_id))
  const unbooked = begun.filter(({ keluarga_id }) => {
    const chain = formers.get(keluarga_id) ?? []
    return hasCutOffFormer(act, chain) && !chain.some(({ id }) => leaving.has(id))
  })
  const arrival = { kode_kabkota, program, periode, urutan: 0, berjalan: true, sebab: 'datang' } as const
  for (const line of unbooked)
    deferred?.unbooked.set(line.keluarga_id, { ...line, ...arrival, tempat_id: line.keluarga_id })
  const mayHaveHeir = ({ tempat_id }: Entry): boolean => {
    const ending = endings.get(tempat_id)
    return ending?.isVacant === true && ending.sebab !== 'pindah'
  }
  const vacant = ended.filter(mayHaveHeir).map(({ keluarga_id }) => keluarga_id)
  const unpassed = await findUntraceable(act, { kode_kabkota, assumed: [] }, vacant)
  // their old regency may have paid this month
  const arrived = [...(await findArrivedHolders(act, list))].flatMap(([holder, chain]) =>
    hasCutOffFormer(act, chain) ? holder : [],
  )
  const entries = await findEntries(act, kode_kabkota, [...unpassed, ...arrived])
  const places = entries.flatMap((one) => (one.program === program ? one.tempat_id : []))
  await deferPlaces(act, list, places)
  return new Set([...unpassed, ...unbooked.map(({ keluarga_id }) => keluarga_id)])
}
