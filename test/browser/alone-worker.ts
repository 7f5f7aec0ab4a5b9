// The database and the jobs of the register in SETARA_DATA, in a process of their own, because a process reads the
// programmes once. Started by alone-site.ts, which says when to work; nothing here runs by a timer.
import { once } from 'node:events'
import pg from 'pg'
import { setClock } from '../../src/platform/db/schema/clock.ts'
import { readConfig } from '../../src/main/settings/config.ts'
import { createJobs } from '../../src/main/assembly/job-list.ts'
import { openSetara } from '../../src/main/assembly/setara.ts'
import { readSettings } from '../../src/main/settings/settings-file.ts'
import { Presence } from '../../src/main/worker/worker-presence.ts'
import { taskListOf } from '../../src/main/worker/worker.ts'
import { drainQueue } from '../support/operation/queue.ts'

export interface Order {
  /** The clock goes to nine o'clock of this day, and runs on from there. */
  day?: string
  /** So many minutes after nine. */
  minute?: number
  /** `asked`: the jobs that acts have asked for. `all`: before them, once, every job that has a schedule. */
  jobs?: 'asked' | 'all'
}

const setara = await openSetara(readConfig(readSettings(process.env)))
const owner = new pg.Client(setara.urls.setara_migrasi)
await owner.connect()
const jobs = createJobs(setara)
// the guide's pictures show a register whose jobs run; a presence has a timer, so tests do without
const presence =
  process.env.SETARA_PICTURES === 'ya' ? new Presence(setara.urls.setara_pekerja, `uji ${process.pid}`) : null

async function obey({ day, minute = 0, jobs: which }: Order): Promise<void> {
  if (day !== undefined) {
    const ahead = Date.parse(`${day}T09:00:00+07:00`) + minute * 60_000 - Date.now()
    await setClock(owner, `now() + interval '${ahead} milliseconds'`)
  }
  if (which === 'all')
    for (const [nama, job] of Object.entries(jobs)) if (job.cron) await job.run({}, `${nama} ${day}`)
  if (which) await drainQueue({ owner, url: (role) => setara.urls[role] }, taskListOf(jobs))
}

process.on('message', (order: Order) => {
  obey(order).then(
    () => process.send?.(''),
    (error: Error) => process.send?.(error.stack),
  )
})
process.send?.('')
await once(process, 'disconnect')
await presence?.stop()
await owner.end()
await setara.close()
