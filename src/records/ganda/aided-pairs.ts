import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { ownKabkota } from '../../core/perkara/approval/usul-store.ts'
import { decreedSql } from '../../core/kepesertaan/ask/decreed.ts'

interface Alike {
  pasangan_id: string
  sejak: Date
  /** The first of the two; null if either is protected. */
  individu_id: string | null
}

/** The pair `p` waits for this officer's opinion. */
function isToJudge(act: Act): RawBuilder<unknown> {
  const here = sql`kode_kabkota = ${ownKabkota(act)}`
  return sql`p.${here} and p.status in ('terbuka', 'ragu') and p.benih is null and not p.lintas
    and not exists (select t.urutan from telaah t where t.pasangan_id = p.pasangan_id and t.urutan = p.urutan
      and t.${here} and t.putusan = 'sama' and t.petugas_id = ${act.actor.petugas_id})`
}

/** These hold any aid for their new record. */
export async function findDoubted(act: Act): Promise<Alike[]> {
  const { rows } = await sql<Alike>`
    select p.pasangan_id, p.created_at as sejak,
      case when bool_and(i.protection_level = 'biasa') then p.individu_id end as individu_id
    from pasangan_ragu r
    join pasangan p on p.individu_id = least(r.ditahan_id, r.dikenal_id)
      and p.individu_id_lain = greatest(r.ditahan_id, r.dikenal_id) and p.kode_kabkota = r.kode_kabkota
    join individu i on i.individu_id in (r.ditahan_id, r.dikenal_id) and i.kode_kabkota = r.kode_kabkota
    where ${isToJudge(act)} and num_nonnulls(i.digabung_ke, i.batal_id, i.dihapus_pada) = 0
    group by 1, 2, p.individu_id, r.ditahan_id having count(*) = 2`.execute(act.tx)
  return rows
}

/** Two sources of work ask, and a page searches once. */
const decreed = new WeakMap<Act, Alike[]>()

/** This year's decrees name both records of an open pair. A village's decree can't be refused for a record that it does not see. */
export async function findDecreed(act: Act): Promise<Alike[]> {
  const known = decreed.get(act)
  if (known) return known
  const here = sql`kode_kabkota = ${ownKabkota(act)}`
  const namedSince = (column: string): RawBuilder<unknown> => sql`lateral (
    select n.disahkan, i.protection_level = 'biasa' as is_open from (${decreedSql(ownKabkota(act), act.now)}) n
    join individu i on i.individu_id = n.individu_id and i.${here}
    where n.individu_id = ${sql.ref(column)} and num_nonnulls(i.digabung_ke, i.batal_id, i.dihapus_pada) = 0
      and i.kode_desa ^@ any (${act.actor.tugas}::text[])
    order by n.disahkan limit 1)`
  const { rows } = await withScope(act, SCOPE.decrees, () =>
    sql<Alike>`
      select p.pasangan_id, greatest(p.created_at, a.disahkan, b.disahkan) as sejak,
        case when a.is_open and b.is_open then p.individu_id end as individu_id
      from pasangan p, ${namedSince('p.individu_id')} a, ${namedSince('p.individu_id_lain')} b
      where ${isToJudge(act)}`.execute(act.tx),
  )
  decreed.set(act, rows)
  return rows
}
