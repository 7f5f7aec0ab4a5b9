import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { dateOf } from '../../core/periode/wib.ts'

/** Throws masukan.tidak_sah if `mulai` is after today: the register holds what has happened. */
export function requirePast({ now }: Pick<Act, 'now'>, mulai: string): void {
  if (mulai > dateOf(now))
    throw new Problem('masukan.tidak_sah', {}, undefined, { mulai: 'galat.belum_terjadi' })
}
