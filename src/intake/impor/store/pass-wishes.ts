import type { Act } from '../../../platform/audit/act.ts'
import { passWish } from '../../../core/perkara/protection/pass-wish.ts'
import type { Fresh, MatchContext } from './match-rows.ts'

/**
 * A file seals only the people whom it brings. What it asks for somebody known goes to the Dinas Sosial; so does the `ya` of
 * somebody new, whose children may be known.
 */
export async function passWishes(
  act: Act,
  rows: readonly Pick<Fresh, 'simpan' | 'individu_id' | 'isNew'>[],
  { impor }: Pick<MatchContext, 'impor'>,
): Promise<void> {
  for (const { simpan, individu_id, isNew } of rows)
    if (simpan.wish && (!isNew || simpan.wish.tersegel === 'ya'))
      await passWish(act, individu_id, impor.sidik_bi.toString('hex'), simpan.wish)
}
