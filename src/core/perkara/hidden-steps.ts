import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { TAKE_BACK } from './undo/standing.ts'

/** The acts whose steps this reader must not notice. An arranged visit would tell neighbours of a need. */
export function listHiddenActs({ actor }: Act): readonly string[] {
  return NEIGHBOURS.includes(actor.peran) ? ['arrangeVisit'] : []
}

/** The step `e` is neither hidden from this reader, nor the take-back of one that is. */
export function isShownSql(act: Act, kode_kabkota: string): RawBuilder<unknown> {
  const hidden = listHiddenActs(act)
  if (hidden.length === 0) return sql`true`
  return sql`not exists (select from peristiwa j
    where j.perkara_id = e.perkara_id and j.kode_kabkota = ${kode_kabkota} and j.kode_kabkota = e.kode_kabkota
      and j.tindakan = any (${hidden}::text[])
      and (j.urutan = e.urutan or e.tindakan = ${TAKE_BACK} and j.urutan = e.urutan_pulih + 1))`
}
