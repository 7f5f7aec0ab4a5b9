import { statfs } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { sql } from 'kysely'
import { isKnownCitus } from '../../platform/db/citus.ts'
import { outageOf } from '../../platform/db/outage.ts'
import { VERSI } from '../../platform/lib/version.ts'
import { isInner } from '../../benefits/mitra/alamat-balik.ts'
import { watchCertificate } from '../settings/check-address.ts'
import { readWindows, type WindowWork } from './read-windows.ts'
import type { Setara } from '../assembly/setara.ts'

const LIMIT_MS = 2_000
/** Samples with the same name stand together. A name that ends with `_total` only grows. */
type Sample = readonly [name: string, help: string, value: number | null, labels?: string]

/**
 * GET /metrics: numbers about this installation for Prometheus. Only for programs in its own network: whoever comes
 * through the proxy gets 404. Alerts: deploy/alerts.yml.
 */
export function metricsRoute(setara: Pick<Setara, 'db' | 'config' | 'log'>): (app: FastifyInstance) => void {
  return (app) => {
    const answers = new Map<string, number>()
    const certificate = watchCertificate(setara.config.alamat)
    app.addHook('onResponse', async (_request, { statusCode }) => {
      const kind = `${Math.floor(statusCode / 100)}xx`
      answers.set(kind, (answers.get(kind) ?? 0) + 1)
    })
    app.get('/metrics', async (request, reply) => {
      if (!isFromInside(request)) return reply.callNotFound()
      const { bavail, bsize } = await statfs(setara.config.data)
      const work = await Promise.race([readWork(setara), sleep(LIMIT_MS, null, { ref: false })])
      const down = isKnownCitus() ? outageOf(setara.db.publik).down : null
      const samples: Sample[] = [
        ['setara_info', 'Version of the program.', 1, `version="${VERSI}"`],
        ['setara_disk_free_bytes', 'Free space where the program keeps its data.', bavail * bsize],
        ['setara_certificate_seconds', 'Time until the certificate of the site ends.', certificate()],
        ['setara_database_up', 'Whether the database answers.', work ? 1 : 0],
        ['setara_cluster_workers_down', 'Workers of the Citus cluster that do not answer.', down],
        ...(work ? [...tellQueue(work.queue), ...work.windows.flatMap(tellWindow)] : []),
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

interface Queue {
  menunggu: number
  /** Seconds since the oldest waiting job was due. */
  tertua: number
  gagal: number
  /** Seconds since the last good backup; null when there is none. */
  cadangan: number | null
  /** Whether each service outside answered last, by its name; null when none was called yet. */
  layanan: Readonly<Record<string, boolean>> | null
}

/** Null when the database does not answer. */
async function readWork(
  setara: Pick<Setara, 'config' | 'db' | 'log'>,
): Promise<{ queue: Queue; windows: WindowWork[] } | null> {
  try {
    const outage = outageOf(setara.db.publik)
    // A silent worker takes longer than Prometheus waits. The next reading knows of it.
    await Promise.race([outage.look(), sleep(LIMIT_MS / 4, null, { ref: false })])
    return { queue: await readQueue(setara), windows: outage.down > 0 ? [] : await readWindows(setara) }
  } catch (err) {
    setara.log.warn({ err }, 'basis_data.gagal')
    return null
  }
}

async function readQueue({ db }: Pick<Setara, 'db'>): Promise<Queue> {
  const { rows } = await sql<Queue>`
    select count(*) filter (where siap)::int as menunggu,
       coalesce(extract(epoch from now() - min(run_at) filter (where siap)), 0)::int as tertua,
       count(*) filter (where attempts >= 3 and last_error is not null)::int as gagal,
       (select extract(epoch from now() - max(waktu)) from cadangan
         where jenis = 'dibuat' and galat is null)::int as cadangan,
       (select json_object_agg(nama, galat is null) from sambungan) as layanan
     from (select *, run_at <= now() and locked_at is null and attempts < max_attempts as siap
       from graphile_worker._private_jobs) as pekerjaan`.execute(db.pekerja)
  return rows[0] ?? { menunggu: 0, tertua: 0, gagal: 0, cadangan: null, layanan: null }
}

function tellQueue({ menunggu, tertua, gagal, cadangan, layanan }: Queue): Sample[] {
  const services = Object.entries(layanan ?? {}).map(([nama, works]): Sample => {
    const help = 'Whether the last call of a service outside worked.'
    return [`setara_${nama}_up`, help, works ? 1 : 0]
  })
  return [
    ...services,
    ['setara_jobs_waiting', 'Background jobs that are due.', menunggu],
    ['setara_jobs_oldest_seconds', 'How long the oldest of them has been due.', tertua],
    ['setara_jobs_failed', 'Background jobs that failed three times or more.', gagal],
    ['setara_backup_age_seconds', 'Time since the last good backup.', cadangan],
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
