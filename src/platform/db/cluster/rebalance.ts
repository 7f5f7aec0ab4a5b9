import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { LaunchProblem } from '../launch-problem.ts'

const POLL_MS = 1_000
const LOCK_TRIES = 100

/**
 * Moves regencies until the workers hold about the same, while people read and write. Citus does it in the background,
 * so a second call takes over the waiting from one that was interrupted. `tell` gets the steps done and their number.
 */
export async function rebalance(
  coordinator: pg.Client,
  tell: (done: number, all: number) => void,
): Promise<void> {
  // Logical replication, which moves the rows, refuses unlogged tables and tables without a key.
  await alterEach(coordinator, 'replica identity full', `c.relreplident <> 'f' and ${WITHOUT_KEY}`)
  await alterEach(coordinator, 'set logged', `c.relpersistence = 'u'`)
  const job = (await findRunning(coordinator)) ?? (await start(coordinator))
  const failure = job === null ? null : await follow(coordinator, job, tell)
  await alterEach(coordinator, 'set unlogged', `c.relpersistence = 'p' and c.relname like 'fakta\\_%'`)
  if (failure !== null)
    throw new LaunchProblem(
      `Pemindahan antarsimpul berhenti: ${failure}`,
      'Tidak ada data yang hilang. Pastikan semua simpul menyala dan disknya cukup, lalu: npm run setara -- klaster ratakan',
    )
}

const WITHOUT_KEY = 'not exists (select from pg_index i where i.indrelid = c.oid and i.indisprimary)'

/** Waits for a lock in short turns, because others would queue behind it. */
async function alterEach(coordinator: pg.Client, change: string, condition: string): Promise<void> {
  const { rows } = await coordinator.query<{ nama: string }>(
    `select c.oid::regclass::text as nama from pg_dist_partition p join pg_class c on c.oid = p.logicalrelid
     where ${condition}`,
  )
  await coordinator.query(`set lock_timeout = '2s'`)
  for (const { nama } of rows)
    for (let left = LOCK_TRIES; ; left--)
      try {
        await coordinator.query(`alter table ${nama} ${change}`)
        break
      } catch (error) {
        if (left === 0 || !(error instanceof pg.DatabaseError) || error.code !== '55P03') throw error
        await sleep(POLL_MS)
      }
  await coordinator.query('reset lock_timeout')
}

async function findRunning(coordinator: pg.Client): Promise<string | null> {
  const { rows } = await coordinator.query<{ job_id: string }>(
    `select job_id from pg_dist_background_job where job_type = 'rebalance' and finished_at is null`,
  )
  return rows[0]?.job_id ?? null
}

/** Null when there is nothing to move. */
async function start(coordinator: pg.Client): Promise<string | null> {
  const { rows } = await coordinator.query<{ job_id: string | null }>(
    'select citus_rebalance_start() as job_id',
  )
  return rows[0]?.job_id ?? null
}

interface Progress {
  state: string
  isOver: boolean
  done: number
  all: number
  /** Of a step that Citus has tried in vain several times. It would go on for hours. */
  failure: string | null
}

/** Returns why the job failed; null when it is done. */
async function follow(
  coordinator: pg.Client,
  job: string,
  tell: (done: number, all: number) => void,
): Promise<string | null> {
  for (let told = -1; ; await sleep(POLL_MS)) {
    const { rows } = await coordinator.query<Progress>(
      `select j.state, j.finished_at is not null as "isOver", count(*)::int as all,
         count(*) filter (where t.status = 'done')::int as done,
         max(t.message) filter (where t.status <> 'done' and t.retry_count >= 3) as failure
       from pg_dist_background_job j join pg_dist_background_task t using (job_id) where job_id = $1 group by 1, 2`,
      [job],
    )
    const [now] = rows
    if (!now) return null
    if (now.done !== told) tell(now.done, now.all)
    told = now.done
    if (now.state === 'finished') return null
    if (now.isOver) return firstError(now.failure) ?? now.state
    if (now.failure === null) continue
    await coordinator.query('select citus_job_cancel($1)', [job])
    await coordinator.query('select citus_job_wait($1)', [job])
    return firstError(now.failure) ?? now.state
  }
}

/** Without the details, which may quote a row. */
function firstError(message: string | null): string | null {
  return /ERROR: +(.*)/.exec(message ?? '')?.[1] ?? null
}
