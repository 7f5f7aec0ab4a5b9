import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'

/** Job: compares what is owed with what was reported paid (src/benefits/pembayaran/reconcile). */
export const RECOUNT_JOB = 'pembayaran.rekonsiliasi'

/**
 * The job finds out by itself which periods have changed, and runs each night in any case. A job's key is locked until the commit,
 * so each `cause` has its own, and no short act waits for a list.
 */
export function enqueueRecount({ tx }: Pick<Act, 'tx'>, kode_kabkota: string, cause = ''): Promise<void> {
  return enqueue(tx, { nama: RECOUNT_JOB, isi: { kode_kabkota }, key: `${kode_kabkota} ${cause}`.trim() })
}

/**
 * Somebody has died, or lives after all. The lines of a payee, or of the last of a family, can't wait for the night. Any other
 * death does: a large regency would be counted all day.
 */
export async function recountPayee(
  act: Act,
  { individu_id, kode_kabkota }: Record<'individu_id' | 'kode_kabkota', string>,
): Promise<void> {
  const own = sql`kode_kabkota = ${kode_kabkota} and individu_id = ${individu_id}`
  const { rows } = await withScope(act, SCOPE.reconciliation, () =>
    sql<{ isUrgent: boolean }>`select exists (select from hak where ${own}) or not exists (
      select from anggota_keluarga where kode_kabkota = ${kode_kabkota} and sampai is null and individu_id <> ${individu_id}
        and keluarga_id = (select keluarga_id from anggota_keluarga where ${own} order by dari desc limit 1)) as "isUrgent"`.execute(
      act.tx,
    ),
  )
  if (rows[0]?.isUrgent) await enqueueRecount(act, kode_kabkota, 'kematian')
}
