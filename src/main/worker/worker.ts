import { EventEmitter } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { Logger, parseCronItems, run, type TaskList, type WorkerEvents } from 'graphile-worker'
import type { Database } from '../../platform/db/pool.ts'
import { isVillageLaptop } from '../../platform/db/installation/laptop.ts'
import { describeError } from '../../platform/lib/describe-error.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { inSpan } from '../../platform/lib/span.ts'
import type { WithPurpose } from '../../core/kabar/testers.ts'
import type { Job } from '../../core/perkara/declare-feature.ts'
import { createBackupJobs } from '../assembly/backup-jobs.ts'
import { createJobs } from '../assembly/job-list.ts'
import type { Log } from '../adapters/log.ts'
import { openModelIndividu } from '../../records/linkage/model-individu.ts'
import type { Setara } from '../assembly/setara.ts'
import { startLaptopWorker } from './laptop-worker.ts'
import { surviveOutage } from './survive-outage.ts'
import { Presence } from './worker-presence.ts'
import { distrustDerived } from './distrust-derived.ts'

export interface Worker {
  /** Accepts no more jobs and waits for running ones. Their commits stay; an interrupted job is retried. */
  stop(): Promise<void>
}

const AT_ONCE = 2
/** Besides the jobs: one connection for LISTEN, and one that marks jobs as done. */
const CONNECTIONS = AT_ONCE + 2
const POLL_MS = 2_000
const AGAIN_MS = 500
/**
 * Scheduled runs that were missed without a worker are made up for up to one day back, with one or two jobs of each
 * kind.
 */
const MISSED = { backfillPeriod: DAY_MS, jobKeyMode: 'replace' } as const

/**
 * While the machine's clock was ahead, jobs were noted for days that have not come: none of their kind would run until
 * then, no backup and no deadline. A job that failed waits for hours, never for a day.
 */
async function forgetFuture({ pools }: Database): Promise<void> {
  await pools.pekerja.query(
    `with jobs as (
       update graphile_worker._private_jobs set run_at = now() where run_at > now() + interval '1 day')
     update graphile_worker._private_known_crontabs set last_execution = now() - interval '1 day'
     where last_execution > now() + interval '1 day'`,
  )
}

type Deps = Pick<Setara, 'config' | 'db' | 'keystore' | 'log' | 'urls' | 'kode_desa'> & WithPurpose

/** Runs jobs from the queue, as setara_pekerja, until it is stopped. */
export function startWorker(setara: Deps): Promise<Worker> {
  if (!isVillageLaptop(setara)) return startQueue(setara)
  return startLaptopWorker(setara, (requireDate) => startQueue(setara, requireDate))
}

async function startQueue(setara: Deps, beforeJob?: () => Promise<void>): Promise<Worker> {
  const { log } = setara
  openModelIndividu()
  const connectionString = setara.urls.setara_pekerja
  const jobs = surviveOutage(setara, { ...createJobs(setara), ...createBackupJobs(setara) })
  const events: WorkerEvents = new EventEmitter()
  events.on('job:error', ({ job, error }) =>
    log.error({ tugas: job.task_identifier, percobaan: job.attempts, err: error }, 'tugas.gagal'),
  )
  events.on('job:success', ({ job }) => log.info({ tugas: job.task_identifier }, 'tugas.selesai'))
  const over = new AbortController()
  let presence: Presence | null = null
  events.on('pool:create', ({ workerPool }) => {
    presence = new Presence(connectionString, workerPool.id)
  })
  await forgetFuture(setara.db)
  await distrustDerived(setara)
  const runner = await run({
    connectionString,
    maxPoolSize: CONNECTIONS,
    concurrency: AT_ONCE,
    pollInterval: POLL_MS,
    // Our own process handles signals, because it has to stop the server first.
    noHandleSignals: true,
    logger: quietLogger(log),
    events,
    taskList: taskListOf(jobs, () => untilBack(setara.db, over.signal), beforeJob),
    parsedCronItems: cronOf(jobs),
  })
  for (const [nama, job] of Object.entries(jobs))
    if (job.atStart) await runner.addJob(nama, {}, { jobKey: `${nama} mulai` })
  log.info('pekerja.siap')
  return {
    stop: async () => {
      over.abort()
      // Without a database the queue can't give its jobs back. Presence releases them when another worker lives.
      await runner.stop().catch((err: unknown) => log.warn({ err }, 'pekerja.peringatan'))
      await presence?.stop()
      log.info('pekerja.berhenti')
    },
  }
}

/** Waits until the database answers, or the program has to stop. */
export async function untilBack({ pools }: Database, end: AbortSignal): Promise<void> {
  while (!end.aborted && !(await pools.pekerja.query('select 1').catch(() => null))) await sleep(AGAIN_MS)
}

/**
 * The jobs in the format of the queue library. It writes a failure down at once, and ends the whole program when it
 * can't: so a failure is told only after `untilAnswering`.
 */
export function taskListOf(
  jobs: Readonly<Record<string, Pick<Job, 'run'>>>,
  untilAnswering: () => Promise<void> = async () => {},
  beforeJob?: () => Promise<void>,
): TaskList {
  return Object.fromEntries(
    Object.entries(jobs).map(([nama, job]) => [
      nama,
      async (isi: unknown, { job: { id } }: { job: { id: string } }) => {
        try {
          await beforeJob?.()
          await inSpan(`pekerjaan ${nama}`, () => job.run(isi, id))
        } catch (error) {
          await untilAnswering()
          // The queue stores the error's message, which may quote what a person typed.
          throw new Error(`${nama} ${describeError(error).kode}`, { cause: error })
        }
      },
    ]),
  )
}

function cronOf(jobs: Readonly<Record<string, Job>>) {
  return parseCronItems(
    Object.entries(jobs).flatMap(([task, { cron }]) =>
      cron === undefined ? [] : [{ task, match: cron, options: { ...MISSED, jobKey: `${task} jam` } }],
    ),
  )
}

// Messages of the library are free text, so only their level is logged.
function quietLogger(log: Log): Logger {
  return new Logger(() => (level) => {
    if (level === 'error') log.error('pekerja.gangguan')
    else if (level === 'warning') log.warn('pekerja.peringatan')
  })
}
