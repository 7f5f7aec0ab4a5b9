import { randomUUID } from 'node:crypto'
import { nextPeriode } from '../src/core/periode/wib.ts'
import { Officer } from '../src/demo/simulasi/month/client.ts'
import { determine } from '../src/demo/simulasi/month/ministry.ts'
import { createJobs } from '../src/main/assembly/job-list.ts'
import { openBufferCounter } from '../test/support/operation/count-work.ts'
import { PERIODE, type Site } from './halaman-register.ts'
import { appoint, type Cost, type Queued, takeQueued } from './halaman-walk.ts'

/** One run of a job, without those that it starts. */
export type Ran = Queued & Cost

/**
 * Decides the month after the paid one, and runs every job that follows. Nothing is analysed, so the new month is in no statistics,
 * as on a server before autovacuum comes by.
 */
export async function decideNextMonth(site: Site): Promise<Ran[]> {
  const { app, testDb } = site
  const periode = nextPeriode(PERIODE)
  await testDb.setJam(`${periode}-28T09:00:00+07:00`)
  if (!app.server.listening) await app.listen({ host: '127.0.0.1', port: 0 })
  const pusdatin = new Officer(app.listeningOrigin, await appoint(site, 'pusdatin'))
  const menteri = new Officer(app.listeningOrigin, await appoint(site, 'menteri'))
  // what the walk of the pages has started does not follow from the decision
  await takeQueued(site)
  await determine({ team: { pusdatin, menteri }, periode })
  const ran: Ran[] = []
  for (let queued = await takeQueued(site); queued.length > 0; queued = await takeQueued(site))
    ran.push(...(await measureJobs(site, queued)))
  return ran
}

export async function measureJobs({ whole, testDb }: Site, queued: readonly Queued[]): Promise<Ran[]> {
  const jobs = createJobs(whole)
  const count = await openBufferCounter(testDb.owner)
  const ran: Ran[] = []
  for (const { identifier, payload } of queued) {
    const began = performance.now()
    const buffers = await count(async () => jobs[identifier]?.run(payload, randomUUID()))
    ran.push({ identifier, payload, buffers, ms: performance.now() - began })
  }
  return ran
}
