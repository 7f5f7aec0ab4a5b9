import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { IS_IN_FILE } from './hak/entries.ts'

/** Job: compares what is owed with what was reported paid (src/benefits/pembayaran/reconcile). */
export const RECOUNT_JOB = 'pembayaran.rekonsiliasi'

/**
 * The job finds out by itself which periods have changed, and runs each night in any case. A job's key is locked until the commit,
 * so each `cause` has its own, and no short act waits for a list.
 */
export function enqueueRecount({ tx }: Pick<Act, 'tx'>, kode_kabkota: string, cause = ''): Promise<void> {
  return enqueue(tx, { nama: RECOUNT_JOB, isi: { kode_kabkota }, key: `${kode_kabkota} ${cause}`.trim() })
}

/** A local programme's payee has died, or lives after all. That line can't wait for the night. */
export async function recountPayee(
  act: Pick<Act, 'tx'>,
  { individu_id, kode_kabkota }: Record<'individu_id' | 'kode_kabkota', string>,
): Promise<void> {
  const { rows } = await sql`select program from hak
    where kode_kabkota = ${kode_kabkota} and individu_id = ${individu_id} and not (${IS_IN_FILE}) limit 1`.execute(
    act.tx,
  )
  if (rows.length > 0) await enqueueRecount(act, kode_kabkota, 'kematian')
}
