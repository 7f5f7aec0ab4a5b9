import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { setClock } from '../../platform/db/schema/clock.ts'
import { withClient } from '../../platform/db/prepare-database.ts'
import { forEachCase } from '../../demo/simulasi/month/client.ts'
import type { Clock } from '../../demo/simulasi/month/month.ts'
import type { Job } from '../../core/perkara/declare-feature.ts'
import { createJobs } from '../assembly/job-list.ts'
import type { Setara } from '../assembly/setara.ts'
import type { TourGuests } from './tour-guests.ts'

/**
 * The day in Jakarta begins at 17:00 UTC. This matches the cron lines of jobs at the start of a day; the next one
 * matches jobs that run every hour.
 */
const AT_DAYBREAK = /^\d+ 17 /
const ALL_DAY = /^[\d*/]+ \* /
const POLL_MS = 25

/**
 * These jobs move no case: they count again what they counted before, or delete what is old. They run at the end of
 * each month and after the last scene, instead of hundreds of times.
 */
const HOUSEKEEPING =
  /\.(hapus|foto_hapus|buang|bersih)$|^(bnba|kemajuan|bulan|rencana)\.hitung$|^pendamping\.bantuan$|^bnba\.ringkas$|^keluarga\.menunggu_desil$|^perlindungan\.ikuti$|^perbaikan\.terhalang$/

export interface DemoClock extends Clock {
  keepHouse(): Promise<void>
  /** Returns to the real time. */
  stop(): Promise<void>
}

/** Sets the clock before anything has happened. */
export async function startClock({ urls }: Pick<Setara, 'urls'>, at: string): Promise<void> {
  await withClient(urls.setara_migrasi, (owner) => moveClock(owner, jakarta(at)))
}

/**
 * The clock of a register for a demo or for practice. Changing the time also runs the jobs that would have run in
 * between.
 */
export async function openDemoClock(setara: Setara, guests: TourGuests): Promise<DemoClock> {
  const owner = new pg.Client({ connectionString: setara.urls.setara_migrasi })
  owner.on('error', () => {})
  await owner.connect()
  const { chores = [], steps = [] } = Object.groupBy(Object.entries(createJobs(setara)), ([nama]) =>
    HOUSEKEEPING.test(nama) ? 'chores' : 'steps',
  )
  const set = (expression: string): Promise<void> => guests.moveClock(() => moveClock(owner, expression))
  const keepHouse = async (): Promise<void> => {
    for (const when of [AT_DAYBREAK, ALL_DAY]) await runAll(owner, chores, when)
  }
  let today = ''
  return {
    keepHouse,
    async turnTo(at) {
      await emptyQueue(owner)
      const day = at.slice(0, 10)
      for (const next of daysBetween(today, day)) {
        if (next.endsWith('-01')) await keepHouse()
        await set(jakarta(`${next} 00:06`))
        await runAll(owner, steps, AT_DAYBREAK)
      }
      today = day
      await set(jakarta(at))
      const before = await countSteps(owner)
      await runAll(owner, steps, ALL_DAY)
      // a case that has moved may be work for another job
      if ((await countSteps(owner)) !== before) await runAll(owner, steps, ALL_DAY)
    },
    async stop() {
      await set('now()')
      await owner.end()
    },
  }
}

/** Sets the clock forward for good, without the jobs of the days in between. From there it runs on. */
export async function skipTo({ urls }: Pick<Setara, 'urls'>, at: string): Promise<void> {
  await withClient(urls.setara_migrasi, async (owner) => {
    await emptyQueue(owner)
    const { rows } = await owner.query<{ detik: number }>(
      `select extract(epoch from ${jakarta(at)} - now())::float8 as detik`,
    )
    await moveClock(owner, `now() + interval '${rows[0]?.detik ?? 0} seconds'`)
  })
}

/** Waits for the worker, then runs these jobs now instead of at their time, each with what follows from it. */
export async function runJobs(setara: Setara, names: readonly string[]): Promise<void> {
  const jobs = createJobs(setara)
  await withClient(setara.urls.setara_migrasi, async (owner) => {
    await emptyQueue(owner)
    for (const name of names) {
      await jobs[name]?.run({}, randomUUID())
      await emptyQueue(owner)
    }
  })
}

const jakarta = (at: string) => `${pg.escapeLiteral(at)}::timestamp at time zone 'Asia/Jakarta'`

/** Sessions move along: who tries the demo while its months are played stays signed in. */
async function moveClock(owner: pg.Client, expression: string): Promise<void> {
  const { rows } = await owner.query<{ jarak: string }>(`select (${expression} - jam())::text as jarak`)
  const moved = (column: string) =>
    `${column} = (${column} at time zone 'UTC' + $1::interval) at time zone 'UTC'`
  await owner.query(`update petugas_sesi set ${moved('created_at')}, ${moved('dipakai_pada')}`, [
    rows[0]?.jarak,
  ])
  await owner.query(`update pendamping_sesi set ${moved('mulai')}, ${moved('terakhir')}`, [rows[0]?.jarak])
  await setClock(owner, expression)
}

async function runAll(owner: pg.Client, jobs: readonly [string, Job][], when: RegExp): Promise<void> {
  const due = jobs.filter(([, { cron }]) => cron !== undefined && when.test(cron))
  const runs = due.map(
    ([, job], n) =>
      () =>
        job.run({}, String(n)),
  )
  // The worker also starts the day's jobs together, and the night's one after the other.
  if (when === ALL_DAY) await forEachCase(runs, (run) => run())
  else for (const run of runs) await run()
  await emptyQueue(owner)
}

async function countSteps(owner: pg.Client): Promise<number | undefined> {
  const { rows } = await owner.query<{ jumlah: number }>('select count(*)::int as jumlah from peristiwa')
  return rows[0]?.jumlah
}

/** The days after `from` up to and including `to`; none when `from` is empty, before the first day of the demo. */
function* daysBetween(from: string, to: string): Generator<string> {
  if (from === '') return
  for (let at = Date.parse(from) + DAY_MS; at <= Date.parse(to); at += DAY_MS)
    yield new Date(at).toISOString().slice(0, 10)
}

/** Waits until the worker has finished all queued jobs, so that the clock never changes during a job. */
async function emptyQueue(owner: pg.Client): Promise<void> {
  for (;;) {
    const { rows } = await owner.query<{ jumlah: number }>(
      `select count(*)::int as jumlah from graphile_worker._private_jobs
       where run_at < now() + interval '1 minute' and attempts < max_attempts`,
    )
    if (rows[0]?.jumlah === 0) return
    await sleep(POLL_MS)
  }
}
