import { once } from 'node:events'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { createJobs } from '../../src/main/assembly/job-list.ts'
import type { Setara } from '../../src/main/assembly/setara.ts'
import type { createSetaraApp } from '../../src/main/server/public-app.ts'
import { root } from '../support/cluster.ts'
import { runCommandIn } from '../support/command.ts'
import { type OldRegister, start } from './old-register.ts'
import { FIRST_DAY, lookUp, type Site, turnTo } from './site.ts'

export type App = ReturnType<typeof createSetaraApp>

const DUE_JOBS = `select j.id, t.identifier as name, j.payload from graphile_worker._private_jobs j
  join graphile_worker._private_tasks t on t.id = j.task_id
  where j.run_at < now() + interval '1 minute' and j.attempts < j.max_attempts order by j.id`

/** Version 0.1.0 ran an import in its server, without a job. */
const UNDER_WAY = `select 1 from (${DUE_JOBS}) j union all select 1 from impor where tahap in ('diperiksa', 'disimpan')`

/** Serves a register with its release's code in `folder` while `use` runs. Its worker starts with the first `settle`. */
export async function withReleasedSite<T>(
  folder: string,
  { env, tokens }: OldRegister,
  use: (site: Site) => Promise<T>,
): Promise<T> {
  const script = join(import.meta.dirname, 'release-child.ts')
  // Node keeps compiled code by its path, and no other process has that of an unpacked release
  const settings = { ...env, ...(folder !== root && { NODE_DISABLE_COMPILE_CACHE: '1' }) }
  const { child, ended, waitFor } = start(folder, ['--import', './bin/tsx-hook.mjs', script], settings, 'ipc')
  let hasWorker = false
  const owner = new pg.Client(env.DATABASE_URL)
  try {
    await owner.connect()
    const site: Site = {
      address: await waitFor(/http:\/\/\S+:\d+/),
      home: env.SETARA_DATA,
      tokens: { ...tokens },
      owner,
      hari: FIRST_DAY,
      runCommand(argv) {
        child.send(argv)
        return Promise.race([once(child, 'message').then(([answer]) => answer), ended])
      },
      async settle() {
        if (!hasWorker) {
          // it would catch up on the nights since the register was stored
          await owner.query('delete from graphile_worker._private_known_crontabs')
          child.send(['worker'])
        }
        hasWorker = true
        while (child.connected && (await lookUp(site, UNDER_WAY)).length > 0) await sleep(200)
      },
    }
    return await use(site)
  } finally {
    await owner.end()
    child.kill('SIGKILL')
    await ended
  }
}

/** Serves an upgraded register with `app`, which the caller closes. No worker runs, so that no job depends on the real time of day. */
export async function withTodaysSite(
  setara: Setara,
  app: App,
  tokens: OldRegister['tokens'],
  use: (site: Site) => Promise<void>,
): Promise<void> {
  const { data: home, database_url } = setara.config
  const jobs = createJobs(setara)
  const owner = new pg.Client(setara.urls.setara_migrasi)
  await owner.connect()
  try {
    const site: Site = {
      address: await app.listen({ host: '127.0.0.1', port: 0 }),
      home,
      tokens: { ...tokens },
      owner,
      hari: FIRST_DAY,
      runCommand: (argv) => runCommandIn({ SETARA_DATA: home, DATABASE_URL: database_url }, argv),
      async settle() {
        for (;;) {
          const [job] = (await owner.query<{ id: string; name: string; payload: unknown }>(DUE_JOBS)).rows
          if (!job) return
          await owner.query('delete from graphile_worker._private_jobs where id = $1', [job.id])
          await jobs[job.name]?.run(job.payload, job.id)
        }
      },
    }
    await turnTo(site, FIRST_DAY, '11:00')
    await use(site)
  } finally {
    await owner.end()
  }
}
