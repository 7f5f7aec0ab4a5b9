import { runAct } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { outageOf } from '../../platform/db/outage.ts'
import { hasUnmarkingProcess } from '../../platform/db/pool.ts'
import { DISTRUST_JOB, distrustAll } from '../../measures/bnba/derived/derived-jobs.ts'
import { sistemOf } from '../assembly/job-list.ts'
import type { Setara } from '../assembly/setara.ts'
import { WORK_LOCK } from './worker-presence.ts'

/**
 * Before a process serves: while all stood still, an earlier release or a restore may have changed the register without marks.
 * A process that joins a running worker trusts the derived rows, because that worker has been watching.
 */
export async function distrustDerived(setara: Pick<Setara, 'config' | 'db' | 'keystore'>): Promise<void> {
  const { db, config } = setara
  const workers = await db.pools.pekerja.query(
    `select from pg_locks where locktype = 'advisory' and classid = $1 and objsubid = 2
       and database = (select oid from pg_database where datname = current_database())`,
    [WORK_LOCK],
  )
  if (workers.rows.length > 0 && !(await hasUnmarkingProcess(db))) return
  const sistem = sistemOf(config)
  try {
    await runAct(setara, sistem, distrustAll)
  } catch (error) {
    const outage = outageOf(db.publik)
    if (!(await outage.explains(error))) throw error
    await runAct(setara, sistem, ({ tx }) => enqueue(tx, { nama: DISTRUST_JOB, isi: {}, key: 'mulai' }))
    const reach = outage.reachable
    if (reach?.length) await runAct(setara, { ...sistem, reach }, distrustAll)
  }
}
