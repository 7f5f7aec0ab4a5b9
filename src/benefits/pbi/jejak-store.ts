import type { Act } from '../../platform/audit/act.ts'
import { insertGuarded } from '../../platform/audit/ledger.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import type { Stepped } from '../../core/perkara/steps.ts'

/** The state of somebody who has a place. */
export const HAS_PLACE = 'tempat'

/** A state of a person or their case ends, another begins, or both. */
export interface Jejak {
  perkara_id: string | null
  individu_id: string | null
  dari: string | null
  ke: string | null
  kode_kabkota: string
}

/** Signs changes of health insurance, so that the database's owner can make none unnoticed (src/benefits/log/compare/compare-insured.ts). */
export async function recordJejak(act: Act, changes: readonly Jejak[]): Promise<void> {
  const rows = changes.map((change) => ({ ...change, jejak_id: uuid7(act.now) }))
  await insertGuarded(act, 'pbi_jejak', rows)
}

/** These people have got a place, or have given theirs back. */
export function recordPlaces(
  act: Act,
  kode_kabkota: string,
  change: 'taken' | 'released',
  people: readonly { individu_id: string | null }[],
): Promise<void> {
  const [dari, ke] = change === 'taken' ? [null, HAS_PLACE] : [HAS_PLACE, null]
  return recordJejak(
    act,
    people.flatMap(({ individu_id }) =>
      individu_id === null ? [] : { perkara_id: null, individu_id, dari, ke, kode_kabkota },
    ),
  )
}

export function recordSteps(act: Act, steps: readonly Stepped[]): Promise<void> {
  const changes = steps.flatMap(({ perkara_id, jalur, kode_kabkota, before, after }): Jejak[] => {
    const own = { perkara_id, kode_kabkota }
    const dari = before && `${jalur} ${before.status}`
    const ke = `${jalur} ${after.status}`
    if (!before || before.individu_id === after.individu_id)
      return [{ ...own, individu_id: after.individu_id, dari, ke }]
    return [
      { ...own, individu_id: before.individu_id, dari, ke: null },
      { ...own, individu_id: after.individu_id, dari: null, ke },
    ]
  })
  return recordJejak(act, changes)
}
