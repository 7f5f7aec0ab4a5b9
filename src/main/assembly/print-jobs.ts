import { pino } from 'pino'
import { createBackupJobs } from './backup-jobs.ts'
import { COORDINATOR_JOBS, REGIONAL_JOBS } from './regional-jobs.ts'
import { readConfig } from '../settings/config.ts'
import { createJobs } from './job-list.ts'
import type { Setara } from './setara.ts'

const HEAD = `# Jobs

Generated from the declared jobs by \`npm run setara -- tabel\`: do not edit. Times are in WIB (UTC+7). Acts and other jobs also enqueue jobs; those *on demand* have no schedule. A job marked *at start* also runs whenever a worker starts. While a machine of a [cluster](../manual/cluster.md#one-regency-one-worker) is down, a job marked *all regions* waits for it; the others go on for the remaining regencies.

| Job | When | At start | All regions | What it does |
|---|---|---|---|---|`

/** Some jobs exist, or have a schedule, only with an outside service. No job is run, so nothing is called. */
const WITH_SERVICES = { SETARA_DUKCAPIL_URL: 'http://127.0.0.1', SETARA_SMPP_ALAMAT: 'smpp://127.0.0.1:2775' }
const WIB_HOURS = 7
const WEEKDAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday']

/** The text of docs/reference/jobs.md. Jobs with the same time stand together. */
export function printJobs(setara: Pick<Setara, 'db' | 'keystore' | 'urls'>): string {
  const config = readConfig({})
  const jobs = {
    ...createJobs({ ...setara, config }),
    ...createBackupJobs({ ...setara, config, log: pino({ enabled: false }) }),
  }
  const scheduled = Object.entries(createJobs({ ...setara, config: readConfig(WITH_SERVICES) })).filter(
    ([, { cron }]) => cron,
  )
  const rows = [...new Map([...Object.entries(jobs), ...scheduled])]
    .map(([nama, job]) => ({ ...job, nama, when: formatCron(job.cron) }))
    .toSorted((a, b) => `${a.when} ${a.nama}`.localeCompare(`${b.when} ${b.nama}`, 'en'))
    .map(({ nama, when, atStart, about }) => {
      const marks = [atStart, !REGIONAL_JOBS.has(nama) && !COORDINATOR_JOBS.has(nama)].map((is) =>
        is ? 'yes' : '',
      )
      return `| \`${nama}\` | ${when} | ${marks.join(' | ')} | ${about} |`
    })
  return `${[HEAD, ...rows].join('\n')}\n`
}

/** A cron line in UTC as words in WIB. Throws for a form that it has no words for. */
export function formatCron(cron: string | undefined): string {
  if (cron === undefined) return 'on demand'
  if (cron === '* * * * *') return 'every minute'
  const [, step] = /^\*\/(\d+) \* \* \* \*$/.exec(cron) ?? []
  if (step) return `every ${step} minutes`
  const [, minute, hour, day, first, last] = /^(\d+) (\d+|\*) (1?\d|\*) \* (?:\*|(\d)-(\d))$/.exec(cron) ?? []
  const hasDays = day !== '*' || first !== undefined
  if (!minute || (hour === '*' && hasDays) || (day !== '*' && first))
    throw new Error(`formatCron has no words for "${cron}"`)
  if (hour === '*') return `every hour at :${minute.padStart(2, '0')}`
  const hours = Number(hour) + WIB_HOURS
  const time = `${String(hours % 24).padStart(2, '0')}:${minute.padStart(2, '0')}`
  const inWib = (utcDay: string | undefined): number => Number(utcDay) + Math.floor(hours / 24)
  if (first) return `${time}, ${WEEKDAYS[inWib(first) % 7]} to ${WEEKDAYS[inWib(last) % 7]}`
  return hasDays ? `${time}, day ${inWib(day)} of each month` : `${time} daily`
}
