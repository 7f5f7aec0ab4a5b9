import assert from 'node:assert/strict'
import { tmpdir } from 'node:os'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { imporRoutes } from '../../../src/intake/impor/pages/impor-routes.tsx'
import { createImporDeps } from '../../../src/main/assembly/impor-deps.ts'
import { createJobs } from '../../../src/main/assembly/job-list.ts'
import { readConfig } from '../../../src/main/settings/config.ts'
import { createMitra, createMitraApp } from '../aid/mitra.ts'
import { payFor } from '../aid/pbi.ts'
import type { TestDatabase } from '../database.ts'
import { clientOf, createOfficeApp, doorsOf, type Signed } from '../office-client.ts'
import { createRegency, runWithout } from '../regency.ts'

export type Office = Awaited<ReturnType<typeof createOffice>>

/** A regency on its own, with its doors, a bank's key, and a worker. */
export async function createOffice(testDb: TestDatabase) {
  const regency = await createRegency(testDb)
  await payFor(regency, 100)
  const bankKey = await createMitra(regency, {}, true)
  await runWithout(regency)
  const app = createOfficeApp(doorsOf(regency))
  const imporApp = createOfficeApp(
    imporRoutes({ ...createImporDeps(regency.setara), wilayah: loadWilayah() }),
  )
  const jobs = createJobs({ ...regency.setara, config: readConfig({ SETARA_DATA: tmpdir() }) })
  /** Runs what was enqueued, and what that enqueues. */
  async function work(): Promise<void> {
    const { rows } = await testDb.owner.query(`delete from graphile_worker._private_jobs j
      using graphile_worker._private_tasks t where t.id = j.task_id returning identifier, payload, j.id`)
    for (const { identifier, payload, id } of rows.toSorted((a, b) => a.id - b.id))
      await jobs[identifier]?.run(payload, id)
    if (rows.length > 0) await work()
  }
  async function show(who: Signed, url: string, own = app): Promise<void> {
    assert.equal((await clientOf(own)(who, 'GET', url)).statusCode, 200, url)
  }
  await work()
  return { regency, app, imporApp, mitraApp: createMitraApp(regency), bankKey, jobs, work, show }
}
