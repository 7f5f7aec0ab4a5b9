import type { Act } from '../../platform/audit/act.ts'
import { takesCases } from '../../platform/db/installation/layanan.ts'
import { Problem } from '../../platform/lib/problem.ts'

/** Refuses a place that this installation does not serve, or that has no officers. The system goes on with what is stored there. */
export function requireServed(act: Pick<Act, 'layanan' | 'unstaffed' | 'actor'>, kode_wilayah: string): void {
  if (act.actor.peran !== 'sistem' && !takesCases(act, kode_wilayah))
    throw new Problem('wilayah.tidak_dilayani', { kode_wilayah })
}
