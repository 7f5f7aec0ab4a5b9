import type { FastifyInstance } from 'fastify'
import { PERAN_PETUGAS } from '../../../src/core/petugas/petugas.ts'
import { createToken } from '../../../src/core/petugas/token-store.ts'
import { createJobs } from '../../../src/main/assembly/job-list.ts'
import type { Setara } from '../../../src/main/assembly/setara.ts'
import { openFileStore } from '../../../src/platform/keys/file-store.ts'
import type { Keystore } from '../../../src/platform/keys/keys.ts'
import { createTestDatabase } from '../database.ts'
import { act, createRegency, type Regency } from '../regency.ts'
import { playerOf } from '../acts/walk.ts'
import { createWholeApp } from '../whole-app.ts'

/** One of two registers, with the whole program before it. */
export interface Register extends Regency {
  app: FastifyInstance
  routes: readonly string[]
  whole: Setara
  /** The credential of each role. */
  tokens: Map<string, string>
  /** Runs the jobs that acts have asked for, oldest first, until none is left. */
  work(): Promise<void>
  close(): Promise<void>
}

export async function openRegister(keystore: Keystore): Promise<Register> {
  const testDb = await createTestDatabase()
  const made = await createRegency(testDb)
  const setara = { ...made.setara, keystore, berkas: openFileStore(testDb.db, keystore) }
  const regency = { ...made, setara }
  const { app, routes, whole } = createWholeApp(regency)
  await app.ready()
  const tokens = new Map<string, string>()
  await act(regency, 'sistem', async (a) => {
    for (const peran of PERAN_PETUGAS)
      tokens.set(peran, await createToken(a, { petugas_id: made.petugas[playerOf(peran)], hari: 90 }))
  })
  const jobs = createJobs(whole)
  const work = async () => {
    for (let job = await takeJob(regency); job; job = await takeJob(regency))
      await jobs[job.nama]?.run(job.payload, job.id)
  }
  const close = async () => {
    await app.close()
    await testDb.close()
  }
  return { ...regency, app, routes, whole, tokens, work, close }
}

async function takeJob({ testDb }: Regency) {
  const { rows } = await testDb.owner.query<{ id: string; nama: string; payload: unknown }>(
    `delete from graphile_worker._private_jobs j using graphile_worker._private_tasks t
     where t.id = j.task_id and j.id = (select min(id) from graphile_worker._private_jobs)
     returning j.id::text, t.identifier as nama, j.payload`,
  )
  return rows[0]
}
