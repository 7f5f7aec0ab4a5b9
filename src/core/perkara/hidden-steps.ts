import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { TAKE_BACK } from './undo/standing.ts'
import { inRegency } from '../../platform/db/citus.ts'

/** The acts whose steps this reader must not notice. An arranged visit would tell neighbours of a need. */
export function listHiddenActs({ actor }: Act): readonly string[] {
  return NEIGHBOURS.includes(actor.peran) ? ['arrangeVisit'] : []
}

/** The step `e` is hidden from this reader, or takes back one that is. `region` tells a cluster where step `j` lies. */
function isHiddenSql(act: Act, region: RawBuilder<unknown>): RawBuilder<unknown> {
  return sql`exists (select from peristiwa j
    where j.perkara_id = e.perkara_id and j.kode_kabkota = e.kode_kabkota and ${region}
      and j.tindakan = any (${listHiddenActs(act)}::text[])
      and (j.urutan = e.urutan or e.tindakan = ${TAKE_BACK} and j.urutan = e.urutan_pulih + 1))`
}

/** This reader may notice the step `e`. */
export function isShownSql(act: Act, kode_kabkota: string): RawBuilder<unknown> {
  if (listHiddenActs(act).length === 0) return sql`true`
  return sql`not ${isHiddenSql(act, sql`j.kode_kabkota = ${kode_kabkota}`)}`
}

/** How many steps of case `p` this reader may notice. */
export function countShownSql(act: Act): RawBuilder<number> {
  if (listHiddenActs(act).length === 0) return sql`p.urutan`
  return sql`p.urutan - (select count(*)::int from peristiwa e
    where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota and ${inRegency(act.tx, 'e')}
      and ${isHiddenSql(act, inRegency(act.tx, 'j'))})`
}

/** The `urutan` that pages and the API give out and expect back. A gap in it would betray a hidden step. */
export function shownUrutan(perkara: { urutan: number; urutan_shown?: number }): number {
  return perkara.urutan_shown ?? perkara.urutan
}
