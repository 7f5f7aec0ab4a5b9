import type { Act } from '../../../platform/audit/act.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { isEmpty } from './akomodasi.ts'
import { findNeeds, type NewEntry, recordNeeds } from './akomodasi-store.ts'

/** Gives people's needs to their new records in another regency. Its villages have not been told. */
export async function carryNeeds(
  act: Act,
  kode_kabkota: string,
  people: readonly { from: string; to: string }[],
): Promise<void> {
  const needs = await findNeeds(
    act,
    people.map(({ from }) => from),
  )
  const entries = people.flatMap(({ from, to }): NewEntry[] => {
    const today = needs.of(from)
    if (isEmpty(today)) return []
    const whose = {
      isShared: false,
      individu_id: to,
      kode_kabkota,
      taraf: 'tetap',
      perkara_id: null,
    } as const
    const record = { ...today, ...whose, akomodasi_id: uuidFrom('akomodasi', to) }
    const heard = needs.entries(from).findLast(({ taraf, confirmedOn }) => taraf === 'tetap' && confirmedOn)
    if (!heard || (today.confirmedOn && heard.needs.join() === today.needs.join())) return [record]
    // only what an officer has heard decides who may be paid for her, so it stays apart from what a key has changed
    return [
      { ...heard, ...whose, akomodasi_id: uuidFrom('akomodasi didengar', to) },
      { ...record, confirmedOn: null },
    ]
  })
  await recordNeeds(act, entries)
}
