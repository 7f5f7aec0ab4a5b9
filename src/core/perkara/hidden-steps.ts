import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { TAKE_BACK } from './undo/standing.ts'
import { inRegency } from '../../platform/db/citus.ts'

/** Step `e` is step `j`, or takes it back. */
const IS_OR_UNDOES = sql`(j.urutan = e.urutan or e.tindakan = ${TAKE_BACK} and j.urutan = e.urutan_pulih + 1)`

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
      and ${IS_OR_UNDOES})`
}

/** How many steps of case `p` this reader may notice. */
export function countShownSql(act: Act): RawBuilder<number> {
  const hidden = listHiddenActs(act)
  if (hidden.length === 0) return sql`p.urutan`
  return sql`p.urutan - (select count(distinct e.urutan)::int from peristiwa j
    join peristiwa e on e.perkara_id = j.perkara_id and e.kode_kabkota = j.kode_kabkota and ${IS_OR_UNDOES}
    where j.perkara_id = p.perkara_id and j.kode_kabkota = p.kode_kabkota and ${inRegency(act.tx, 'j')}
      and ${inRegency(act.tx, 'e')} and j.tindakan = any (${hidden}::text[]))`
}

/** The `urutan` that pages and the API give out and expect back. A gap in it would betray a hidden step. */
export function shownUrutan(perkara: { urutan: number; urutan_shown?: number }): number {
  return perkara.urutan_shown ?? perkara.urutan
}
