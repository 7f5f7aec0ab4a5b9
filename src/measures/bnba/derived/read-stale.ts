import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { readMarks } from '../../../platform/db/stale/read-marks.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { readTogether } from '../../../platform/db/read-together.ts'
import { PLAN_ONCE } from '../../../platform/db/statements/plan-once.ts'
import { HELD_HOMES } from '../../../core/penduduk/penerima.ts'
import { findIds } from '../circle.ts'
import { inStretch, type Stretch } from '../stretches.ts'
import { findBuilt } from './built-store.ts'
import { findTouched, type Touched } from './touched.ts'

/** The stored rows that this reader must derive herself, and the fill and marks from which that follows. */
export interface Stale {
  touched: Touched
  versi: number
  marked: ReadonlySet<string>
}

/** For more people and families than these, reading the register is quicker: in a part of a regency, and in all of it. */
const [MOST_IN_PART, MOST_IN_REGENCY] = [1_000, 5_000]

/** Null where the stored rows are of no use. */
export async function findStale(act: Act, stretch: Stretch): Promise<Stale | null> {
  const { kode_kabkota, isWide } = stretch
  const versi = await findBuilt(act, kode_kabkota)
  if (versi === null) return null
  const [marks, others] = await readTogether(act, [
    () => readMarks(act, kode_kabkota),
    () => findSeenOtherwise(act, stretch),
  ])
  if (marks.isWhole) return null
  if (marks.ids.length + others.length > (isWide ? MOST_IN_REGENCY : MOST_IN_PART)) return null
  const { individu, keluarga } = await findTouched(act, kode_kabkota, marks.ids)
  const touched = {
    individu: [...individu, ...others.map(({ individu_id }) => individu_id)],
    keluarga: [...keluarga, ...others.map(({ keluarga_id }) => keluarga_id)],
  }
  return { touched, versi, marked: new Set(marks.ids) }
}

type Member = Record<'individu_id' | 'keluarga_id', string>

/** The members of families of which this officer may see only a part, or that have a payee whom a waiting change may keep. */
async function findSeenOtherwise(act: Act, stretch: Stretch): Promise<Member[]> {
  const here = sql`kode_kabkota = ${stretch.kode_kabkota}`
  const members = sql`select individu_id, keluarga_id from ringkas_orang i where ${inStretch(stretch)}`
  const held = sql`select keluarga_id from ringkas_orang
    where ${here} and individu_id = any (array(select individu_id from ${HELD_HOMES} h where ${here}))`
  const parts = [
    ...(act.actor.desa === '' ? [] : [sql`${members} and terpencar`]),
    ...(act.luar.includes('kementerian') ? [sql`${members} and keluarga_id = any (array(${held}))`] : []),
  ]
  if (parts.length === 0) return []
  const query = sql<Member>`${PLAN_ONCE} ${sql.join(parts, sql` union all `)}`
  return (await withScope(act, SCOPE.staleMarks, () => query.execute(act.tx))).rows
}

/**
 * Whether the stored rows are still those of which `stale` was found. Only a fill, a sealing and an erasure change them. After any
 * other act they are as true as they were when the reading began.
 */
export async function isUnchanged(act: Act, kode_kabkota: string, stale: Stale): Promise<boolean> {
  const { isWhole, ids } = await readMarks(act, kode_kabkota)
  // after the marks, because a fill deletes them
  if (isWhole || (await findBuilt(act, kode_kabkota)) !== stale.versi) return false
  const added = ids.filter((id) => !stale.marked.has(id))
  if (added.length === 0) return true
  const hidden = sql`select individu_id as id from individu
    where kode_kabkota = ${kode_kabkota} and individu_id = any (${uuidArray(added)})
      and (protection_level <> 'biasa' or dihapus_pada is not null)`
  return (await withScope(act, SCOPE.staleMarks, () => findIds(act, hidden))).length === 0
}
