import { basename } from 'node:path'
import type { Job } from '../../core/perkara/declare-feature.ts'
import { hasRecipient, resumeCadangan, runCadangan } from '../../platform/cadangan/run-cadangan.ts'
import type { Pair } from '../../platform/cadangan/sealed-file.ts'
import {
  clearTrial,
  isTrialDue,
  type TrialServer,
  tryCadangan,
} from '../../platform/cadangan/try-cadangan.ts'
import { withClient } from '../../platform/db/prepare-database.ts'
import { isDiskFull } from '../../platform/lib/describe-error.ts'
import { type Config, findCopyDestinations, keyDir, planCadangan } from '../settings/config.ts'
import { openServer, readOwnMigrations, type Setara } from './setara.ts'
import { copyCadangan } from '../../platform/cadangan/copy-cadangan.ts'

export const CADANGAN_JOB = 'cadangan.buat'
export const TRIAL_JOB = 'cadangan.coba'
export const COPY_JOB = 'cadangan.salin'

/** A trial goes round the workers so often, looking for the one that made the backup. */
const MOST_PASSES = 20
const PASS_S = 3

type BackupJobs = Record<typeof CADANGAN_JOB | typeof TRIAL_JOB | typeof COPY_JOB, Job>

/**
 * They need the owner's connection, which no other job gets. A failed trial and a full disk are recorded for the status
 * and wait for the next night: the queue's retries would copy the register a dozen times.
 */
export function createBackupJobs({ config, urls, log }: Pick<Setara, 'config' | 'urls' | 'log'>): BackupJobs {
  const ownerUrl = urls.setara_migrasi
  const logFailure = (tugas: string) => (err: unknown) => log.error({ tugas, err }, 'tugas.gagal')
  const onDeleted = (path: string): void => log.info({ berkas: basename(path) }, 'cadangan.dihapus')
  // Only in memory: nothing that this machine stores may open a backup.
  let untried: Pair | null = null
  const backUp = async (isi: unknown): Promise<void> => {
    if (!hasRecipient(config.data)) return
    const plan = { ...planCadangan(config, ownerUrl), onDeleted }
    const due: unknown = Object(Object(isi)['_cron']).ts
    if (typeof due === 'string' && (await resumeCadangan(plan, new Date(due)))) return
    await withTrialServer(config, (server) => clearTrial(ownerUrl, server)).catch(logFailure(TRIAL_JOB))
    const made = await runCadangan(plan).catch((error: unknown) => {
      if (!isDiskFull(Object(error).cause)) throw error
      logFailure(CADANGAN_JOB)(error)
    })
    if (!made || !(await isTrialDue(ownerUrl))) return
    untried = made
    await enqueueTrial(ownerUrl, 0)
  }
  const copyNewest = async (): Promise<void> => {
    const destinations = findCopyDestinations(config)
    if (destinations)
      await copyCadangan(planCadangan(config, ownerUrl), destinations).catch(logFailure(COPY_JOB))
  }
  const tryLast = async (isi: unknown): Promise<void> => {
    const pair = untried
    untried = null
    const passes = Number(Object(isi).passes)
    if (pair)
      await withTrialServer(config, (server) => tryCadangan(pair, ownerUrl, server)).catch(
        logFailure(TRIAL_JOB),
      )
    else if (passes < MOST_PASSES) await enqueueTrial(ownerUrl, passes + 1)
  }
  return {
    [CADANGAN_JOB]: { about: 'With a recovery key: makes a backup.', cron: '30 20 * * *', run: backUp },
    // a job of its own and hourly, for a stick that is plugged in later and a laptop that was off at night
    [COPY_JOB]: {
      about: 'Copies the newest backup off the machine, unless that is done.',
      cron: '50 * * * *',
      run: copyNewest,
    },
    [TRIAL_JOB]: {
      about: 'Restores the night’s backup as a trial: once a month, and each night after a failure.',
      run: tryLast,
    },
  }
}

export async function withTrialServer(
  config: Config,
  fn: (server: TrialServer) => Promise<void>,
): Promise<void> {
  const server = await openServer(config)
  try {
    const home = config.database_url === '' ? config.data : undefined
    await fn({ ...server, home, keyDir: keyDir(config), migrations: readOwnMigrations() })
  } finally {
    await server.close()
  }
}

async function enqueueTrial(ownerUrl: string, passes: number): Promise<void> {
  await withClient(ownerUrl, (owner) =>
    owner.query(
      'select from graphile_worker.add_job($1, $2, job_key => $1, run_at => now() + make_interval(secs => $3))',
      [TRIAL_JOB, { passes }, passes === 0 ? 0 : PASS_S],
    ),
  )
}
