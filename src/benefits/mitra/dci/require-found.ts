import type { ActDeps } from '../../../platform/audit/act.ts'
import { requireLogged } from '../../log/require-logged.ts'
import type { Found } from './find-people.ts'

/** Before a message leaves: the places in the villages of those whom it names must match the public log. Problem log.selisih. */
export function requireFound(deps: ActDeps, found: readonly Found[]): Promise<void> {
  const reads = [...Map.groupBy(found, ({ kode_desa }) => kode_desa.slice(0, 4))].map(
    ([kode_kabkota, own]) => ({
      kode_kabkota,
      villages: [...new Set(own.map(({ kode_desa }) => kode_desa))],
      ids: own.flatMap(({ keluarga_id, individu_id }) => [keluarga_id, individu_id]),
    }),
  )
  return requireLogged(deps, reads)
}
