import type { Act } from '../../platform/audit/act.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { findCaseNames } from '../../core/perkara/case-names.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'

/**
 * The people of these cases, for a page that decides many at once. This is logged for each person. Cases of sealed
 * people are left out, and must be opened one by one.
 */
export async function nameCases(
  act: Act,
  cases: readonly Perkara[],
): Promise<{ perkara: Perkara; title: string }[]> {
  const ids = cases.map(({ perkara_id }) => perkara_id)
  const names = await findCaseNames(act, ids, 'usulan')
  return cases.flatMap((perkara) => {
    const title = perkara.individu_id === null ? kodeOf(perkara.perkara_id) : names.get(perkara.perkara_id)
    return title === undefined ? [] : [{ perkara, title }]
  })
}
