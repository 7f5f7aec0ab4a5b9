import { setTimeout as sleep } from 'node:timers/promises'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { isKnownCitus } from '../../platform/db/citus.ts'
import { outageOf } from '../../platform/db/outage.ts'
import { SAMBUNGAN } from '../../platform/db/installation/sambungan.ts'
import { VERSI } from '../../platform/lib/installation/version.ts'
import { isInner } from '../../benefits/mitra/alamat-balik.ts'
import { findCertificateSeconds } from '../settings/check-address.ts'
import { type Check, LEVELS } from '../status/check.ts'
import { judgeStatus } from '../status/judge-status.ts'
import { readFolders } from '../status/read-folders.ts'
import { findLastGood, readRecords, type Records } from '../status/read-records.ts'
import { readWindows, type WindowWork } from './read-windows.ts'
import type { Setara } from '../assembly/setara.ts'

const LIMIT_MS = 2_000
/** Samples with the same name stand together. A name that ends with `_total` only grows. */
type Sample = readonly [name: string, help: string, value: number | null, labels?: string]

/**
 * GET /metrics: numbers about this installation for Prometheus. Only for programs in its own network: whoever comes
 * through the proxy gets 404. Alerts: deploy/alerts.yml.
 */
export function metricsRoute(
  setara: Pick<Setara, 'db' | 'config' | 'log' | 'purpose'>,
): (app: FastifyInstance) => void {
  return (app) => {
    const answers = new Map<string, number>()
    app.addHook('onResponse', async (_request, { statusCode }) => {
      const kind = `${Math.floor(statusCode / 100)}xx`
      answers.set(kind, (answers.get(kind) ?? 0) + 1)
    })
    app.get('/metrics', async (request, reply) => {
      if (!isFromInside(request)) return reply.callNotFound()
      const folders = await readFolders(setara.config)
      const work = await Promise.race([readWork(setara), sleep(LIMIT_MS, null, { ref: false })])
      const certificate_s = await findCertificateSeconds(setara.config.alamat)
      const down = isKnownCitus() ? outageOf(setara.db.publik).down : null
      const samples: Sample[] = [
        ['setara_info', 'Version of the program.', 1, `version="${VERSI}"`],
        [
          'setara_disk_free_bytes',
          'Free space where the program keeps its data.',
          folders.home.disk?.free_bytes ?? null,
        ],
        ['setara_certificate_seconds', 'Time until the certificate of the site ends.', certificate_s],
        ['setara_database_up', 'Whether the database answers.', work ? 1 : 0],
        ['setara_cluster_workers_down', 'Workers of the Citus cluster that do not answer.', down],
        ...(work ? [...tellRecords(work.records), ...work.windows.flatMap(tellWindow)] : []),
        ...judgeStatus(setara, work?.records ?? { kode: 'diam' }, folders).map(tellCheck),
        ...[...answers].map(([kind, count]): Sample => {
          return ['setara_answers_total', 'Answers by status since the start.', count, `status="${kind}"`]
        }),
      ]
      reply.type('text/plain; version=0.0.4; charset=utf-8').header('cache-control', 'no-store')
      return printSamples(samples)
    })
  }
}

/** A proxy says for whom it asks. */
function isFromInside({ ip, headers }: FastifyRequest): boolean {
  return isInner(ip) && headers['x-forwarded-for'] === undefined && headers['forwarded'] === undefined
}

/** Null when the database does not answer. */
async function readWork(
  setara: Pick<Setara, 'config' | 'db' | 'log'>,
): Promise<{ records: Records; windows: WindowWork[] } | null> {
  try {
    const outage = outageOf(setara.db.publik)
    // A silent worker takes longer than Prometheus waits. The next reading knows of it.
    await Promise.race([outage.look(), sleep(LIMIT_MS / 4, null, { ref: false })])
    return {
      records: await readRecords(setara.db.pools.pekerja, setara.config, {
        nodesDown: outage.down,
        isHurried: true,
      }),
      windows: outage.down > 0 ? [] : await readWindows(setara),
    }
  } catch (err) {
    setara.log.warn({ err }, 'basis_data.gagal')
    return null
  }
}

function tellRecords(records: Records): Sample[] {
  const { now, queue } = records
  const carriers = records.services.filter(({ nama }) => SAMBUNGAN.some((one) => one === nama))
  const services = carriers.map(({ nama, galat }): Sample => {
    const help = 'Whether the last call of a service outside worked.'
    return [`setara_${nama}_up`, help, galat === null ? 1 : 0]
  })
  const backup = findLastGood(records, 'dibuat')
  const age_s = backup ? Math.round((now.getTime() - backup.waktu.getTime()) / 1000) : null
  const copied = findLastGood(records, 'disalin')?.per
  const copyAge_s = copied ? Math.round((now.getTime() - copied.getTime()) / 1000) : null
  return [
    ...services,
    ['setara_jobs_waiting', 'Background jobs that are due.', queue.waiting],
    ['setara_jobs_oldest_seconds', 'How long the oldest of them has been due.', queue.oldest_s],
    ['setara_jobs_failed', 'Background jobs that failed three times or more.', queue.failed],
    ['setara_backup_age_seconds', 'Time since the last good backup.', age_s],
    [
      'setara_backup_copy_age_seconds',
      'Age of the newest backup that was copied off the machine.',
      copyAge_s,
    ],
  ]
}

function tellCheck({ id, level }: Check): Sample {
  return [
    'setara_status',
    'A check of `setara status`: 0 good, 1 warning, 2 bad.',
    LEVELS.indexOf(level),
    `check="${id}"`,
  ]
}

function tellWindow({ jendela, sisa_s, kasus }: WindowWork): Sample[] {
  const labels = `window="${jendela}"`
  return [
    ['setara_window_seconds', 'Time until the window of an activity closes.', sisa_s, labels],
    ['setara_window_cases', 'Cases with a step that is possible in this window only.', kasus, labels],
  ]
}

function printSamples(samples: readonly Sample[]): string {
  const lines = [...Map.groupBy(samples, ([name]) => name)].flatMap(([name, same]) => {
    const values = same.flatMap(([, , value, labels]) =>
      value === null ? [] : [`${name}${labels ? `{${labels}}` : ''} ${value}`],
    )
    const type = name.endsWith('_total') ? 'counter' : 'gauge'
    const head = [`# HELP ${name} ${same[0]?.[1]}`, `# TYPE ${name} ${type}`]
    return values.length === 0 ? [] : [...head, ...values]
  })
  return `${lines.join('\n')}\n`
}
