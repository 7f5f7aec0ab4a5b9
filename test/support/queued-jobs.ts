import assert from 'node:assert/strict'
import { createJobs } from '../../src/main/assembly/job-list.ts'
import { readConfig } from '../../src/main/settings/config.ts'
import type { Regency } from './regency.ts'

/** Runs the jobs of this name that acts have enqueued. */
export async function runQueued({ setara, testDb }: Regency, nama: string): Promise<void> {
  const job = createJobs({ ...setara, purpose: 'nyata', config: readConfig({}) })[nama] ?? assert.fail(nama)
  const { rows } = await testDb.owner.query(
    'delete from graphile_worker._private_jobs where starts_with(key, $1) returning payload',
    [nama],
  )
  for (const { payload } of rows) await job.run(payload, '1')
}
