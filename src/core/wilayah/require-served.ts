import type { Act } from '../../platform/audit/act.ts'
import { isServed } from '../../platform/db/layanan.ts'
import { Problem } from '../../platform/lib/problem.ts'

/** Refuses a place that this installation does not serve. The system goes on with what is stored there. */
export function requireServed(
  { layanan, actor }: Pick<Act, 'layanan' | 'actor'>,
  kode_wilayah: string,
): void {
  if (actor.peran !== 'sistem' && !isServed(layanan, kode_wilayah))
    throw new Problem('wilayah.tidak_dilayani', { kode_wilayah })
}
