import { setTimeout as sleep } from 'node:timers/promises'
import {
  describeOwnRilis,
  recordHealthyMinute,
  recordRilisStart,
} from '../../platform/db/installation/rilis.ts'
import { withClient } from '../../platform/db/prepare-database.ts'
import { MINUTE_MS } from '../../platform/lib/duration.ts'
import { readOwnMigrations, type Setara } from '../assembly/setara.ts'
import { createHealthCheck } from './health.ts'

type Deps = Pick<Setara, 'config' | 'db' | 'log' | 'urls'>

/**
 * Records that this release serves, then counts its healthy minutes in the background until they make an hour. Minutes
 * add up over restarts, since a village's laptop may never run for that long. It keeps no process alive.
 */
export async function startHealthyHour(setara: Deps): Promise<void> {
  const own = describeOwnRilis(readOwnMigrations())
  await withClient(setara.urls.setara_migrasi, (owner) => recordRilisStart(owner, own))
  void countUntilFull(setara, createMinuteCounter(setara))
}

async function countUntilFull({ log }: Deps, count: () => Promise<boolean>): Promise<void> {
  for (;;) {
    await sleep(MINUTE_MS, null, { ref: false })
    if (await count().catch((err: unknown) => log.warn({ err }, 'rilis.tidak_terhitung'))) return
  }
}

/** The returned function counts a minute if /sehat would say that all is well, and says whether the hour is full. */
export function createMinuteCounter(setara: Deps): () => Promise<boolean> {
  const own = describeOwnRilis(readOwnMigrations())
  const checkHealth = createHealthCheck(setara)
  return async () =>
    Object.values(await checkHealth()).every(Boolean) &&
    withClient(setara.urls.setara_migrasi, (owner) => recordHealthyMinute(owner, own))
}
