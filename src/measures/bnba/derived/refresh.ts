import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { lockDerived, tryLockDerived } from '../../../platform/db/stale/lock-derived.ts'
import { type Marks, readMarks } from '../../../platform/db/stale/read-marks.ts'
import { uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { recountLarge } from '../stored-totals.ts'
import { findBuilt } from './built-store.ts'
import { rebuild, refill } from './fill-derived.ts'
import { findTouched } from './touched.ts'

/** More marked ids than this would not fit into one batch of a rebuild. */
const MOST_REFILLED = 10_000

/** Fills the marked families again, unless another job is at this regency. Returns whether it needs a rebuild instead. */
export async function refillMarked(act: Act, kode_kabkota: string): Promise<boolean> {
  if (!(await tryLockDerived(act.tx, kode_kabkota))) return false
  const marks = await readMarks(act, kode_kabkota)
  if (await needsRebuild(act, kode_kabkota, marks)) return true
  if (marks.ids.length === 0) return false
  await refill(act, kode_kabkota, marks.ids)
  await deleteMarks(act, kode_kabkota, marks)
  return false
}

/** Rebuilds a regency that still needs it, unless another job is at it. */
export async function rebuildOutdated(act: Act, kode_kabkota: string): Promise<void> {
  if (!(await tryLockDerived(act.tx, kode_kabkota))) return
  const marks = await readMarks(act, kode_kabkota)
  if (!(await needsRebuild(act, kode_kabkota, marks))) return
  await rebuild(act, kode_kabkota)
  await deleteMarks(act, kode_kabkota, marks)
  await recountLarge(act, kode_kabkota)
}

/** Rebuilds a regency in any case. Returns the families whose rows were wrong although no mark said so, and notes that for the operator. */
export async function compareDerived(act: Act, kode_kabkota: string): Promise<string[]> {
  await lockDerived(act.tx, kode_kabkota)
  const isOutdated = await refillMarked(act, kode_kabkota)
  if (isOutdated) {
    await rebuildOutdated(act, kode_kabkota)
    return []
  }
  const differing = await rebuild(act, kode_kabkota)
  if (differing.length === 0) return []
  // an act that has committed meanwhile explains its own families
  const since = await readMarks(act, kode_kabkota)
  if (since.isWhole) return []
  const explained = new Set((await findTouched(act, kode_kabkota, since.ids)).keluarga)
  const wrong = differing.filter((id) => !explained.has(id))
  if (wrong.length > 0)
    await sql`update ringkas_kabkota set selisih_pada = ${act.now} where kode_kabkota = ${kode_kabkota}`.execute(
      act.tx,
    )
  return wrong
}

async function needsRebuild(act: Act, kode_kabkota: string, { isWhole, ids }: Marks): Promise<boolean> {
  return isWhole || ids.length > MOST_REFILLED || (await findBuilt(act, kode_kabkota)) === null
}

/** Only those that were read before the fill: it may have missed what a later one stands for. */
async function deleteMarks({ tx }: Act, kode_kabkota: string, { basiIds }: Marks): Promise<void> {
  await sql`delete from ringkas_basi where kode_kabkota = ${kode_kabkota} and basi_id = any (${uuidArray(basiIds)})`.execute(
    tx,
  )
}
