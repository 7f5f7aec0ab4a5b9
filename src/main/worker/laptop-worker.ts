import { setTimeout as sleep } from 'node:timers/promises'
import { followClock } from '../../platform/db/installation/laptop-clock.ts'
import type { Setara } from '../assembly/setara.ts'
import type { Worker } from './worker.ts'

const LOOK_MS = 2_000
/** More between two looks means that the laptop has slept, or that its clock was set. */
const PAUSE_MS = 120_000

/**
 * Keeps a worker only while the date is trusted: jobs delete and close by age, which a clock that is ahead would
 * make final. After a pause it starts anew, because a running queue would replay every minute that it has missed, or
 * wait for a minute that is now a year away. `start` gets a check that each job makes first.
 */
export async function startLaptopWorker(
  { db, log }: Pick<Setara, 'db' | 'log'>,
  start: (requireDate: () => Promise<void>) => Promise<Worker>,
): Promise<Worker> {
  const isTrusted = async (): Promise<boolean> => (await followClock(db.pools.pekerja)) === null
  const requireDate = async (): Promise<void> => {
    if (!(await isTrusted())) throw new Error('the clock has jumped')
  }
  let worker = (await isTrusted()) ? await start(requireDate) : null
  let looked = Date.now()
  async function look(): Promise<void> {
    const mayRun = await isTrusted()
    if (!mayRun || Math.abs(Date.now() - looked) > PAUSE_MS) {
      await worker?.stop()
      worker = null
    }
    if (mayRun) worker ??= await start(requireDate)
    looked = Date.now()
  }
  const over = new AbortController()
  async function watch(): Promise<void> {
    const { signal } = over
    while (await sleep(LOOK_MS, true, { signal }).catch(() => false))
      await look().catch((err: unknown) => log.warn({ err }, 'pekerja.peringatan'))
  }
  const watching = watch()
  return {
    async stop() {
      over.abort()
      await watching
      await worker?.stop()
    },
  }
}
