import type { Act } from '../../../platform/audit/act.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { isEmpty } from './akomodasi.ts'
import { findNeeds, recordNeeds } from './akomodasi-store.ts'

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
  const entries = people.map(({ from, to }) => ({
    ...needs.of(from),
    isShared: false,
    akomodasi_id: uuidFrom('akomodasi', to),
    individu_id: to,
    kode_kabkota,
    taraf: 'tetap' as const,
    perkara_id: null,
  }))
  await recordNeeds(
    act,
    entries.filter((one) => !isEmpty(one)),
  )
}
