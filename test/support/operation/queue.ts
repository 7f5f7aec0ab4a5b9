import { setTimeout as sleep } from 'node:timers/promises'
import { Logger, run, type Runner, type TaskList } from 'graphile-worker'
import type { TestDatabase } from '../database.ts'
import { ALONE_JOB } from '../../../src/core/penduduk/keluarga/at-home.ts'
import { NAME_JOB } from '../../../src/core/petugas/review-officers.ts'
import { COMPARE_JOB } from '../../../src/core/penduduk/ubahan/ubahan.ts'
import { RECOUNT_JOB } from '../../../src/core/kepesertaan/enqueue-recount.ts'
import { PASS_JOB } from '../../../src/core/kepesertaan/passed-on.ts'
import { SECOND_HOLDER_JOB } from '../../../src/core/penduduk/search/second-holder.ts'

/** Only ends a hang. */
const PATIENCE_MS = 300_000

export type Jobs = Readonly<Record<string, (isi: unknown) => unknown>>

/** Any change of a family, an import, an appointment or a payment list asks for these, also in a test of other jobs. */
const IGNORED = Object.fromEntries(
  [ALONE_JOB, NAME_JOB, COMPARE_JOB, PASS_JOB, RECOUNT_JOB, SECOND_HOLDER_JOB].map((nama) => [
    nama,
    () => {},
  ]),
)

const TAKE_NEXT = `delete from graphile_worker._private_jobs j using graphile_worker._private_tasks t
  where t.id = j.task_id and j.id = (select id from graphile_worker._private_jobs order by priority, run_at, id limit 1)
  returning t.identifier as nama, j.payload as isi`

/** Runs the enqueued jobs in the queue's order until none is left. It saves a worker's new connections and its polling. */
export async function runWithoutWorker({ owner }: Pick<TestDatabase, 'owner'>, jobs: Jobs): Promise<void> {
  for (;;) {
    const [next] = (await owner.query<{ nama: string; isi: unknown }>(TAKE_NEXT)).rows
    if (!next) return
    const job = jobs[next.nama] ?? IGNORED[next.nama]
    if (!job) throw new Error(`nothing runs the job ${next.nama}`)
    await job(next.isi)
  }
}

/**
 * Runs these tasks until the queue is empty. Throws the error of the first failed job. (The package's own runOnce may
 * return while its last job is still running.)
 */
export async function drainQueue(
  testDb: Pick<TestDatabase, 'owner' | 'url'>,
  taskList: TaskList,
): Promise<void> {
  const runner = await startQueue(testDb, { ...IGNORED, ...taskList })
  try {
    await emptied(testDb)
  } finally {
    await runner.stop()
  }
}

/** A worker without a schedule: it runs only what is enqueued. */
export function startQueue(testDb: Pick<TestDatabase, 'url'>, taskList: TaskList): Promise<Runner> {
  return run({
    connectionString: testDb.url('setara_pekerja'),
    logger: new Logger(() => () => {}),
    noHandleSignals: true,
    pollInterval: 50,
    parsedCronItems: [],
    taskList,
  })
}

async function emptied(testDb: Pick<TestDatabase, 'owner'>): Promise<void> {
  const end = Date.now() + PATIENCE_MS
  while (Date.now() < end) {
    const { rows } = await testDb.owner.query<{ last_error: string | null }>(
      'select last_error from graphile_worker._private_jobs order by last_error nulls last',
    )
    if (rows.length === 0) return
    if (rows[0]?.last_error) throw new Error(`a job failed: ${rows[0].last_error}`)
    await sleep(20)
  }
  throw new Error('the queue was never empty')
}
