import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { CONFIDED, KRITERIA_262, type Kriteria262 } from '../keluarga/keluarga.ts'

/** The criteria that this role may read. A count must be of these only, or it gives the others away. */
export function listKriteria({ peran }: { peran: string }): (keyof Kriteria262)[] {
  return KRITERIA_262.filter((kode) => !NEIGHBOURS.includes(peran) || !CONFIDED.includes(kode))
}
