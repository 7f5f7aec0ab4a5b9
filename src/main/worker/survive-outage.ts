import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { outageOf, WorkerDown } from '../../platform/db/outage.ts'
import type { Database } from '../../platform/db/pool.ts'
import type { Job } from '../../core/perkara/declare-feature.ts'
import { createJobs, sistemOf } from '../assembly/job-list.ts'
import { COORDINATOR_JOBS, REGIONAL_JOBS } from '../assembly/regional-jobs.ts'

type Jobs = Readonly<Record<string, Job>>

/** After so many attempts the queue tries again within a minute. */
const KEPT_ATTEMPTS = 4

const Payload = Type.Object({
  kode_kabkota: Type.Optional(Type.String()),
  kabkota_sesi: Type.Optional(Type.String()),
})

/**
 * The same jobs, for a cluster on which a worker may be down. A job of another regency then runs as usual. A sweep of
 * the nation runs for the other regencies, and again when the worker is back. All else waits, however long.
 */
export function surviveOutage(setara: Parameters<typeof createJobs>[0], jobs: Jobs): Jobs {
  const outage = outageOf(setara.db.publik)
  /** By job: the last sweep that ran in part, and is not repeated at each attempt. */
  const swept = new Map<string, string>()
  let narrowed: { key: string; jobs: Jobs } | undefined
  const run = async (nama: string, job: Job, isi: unknown, nomor: string): Promise<void> => {
    const reach = outage.reachable
    if (!reach || COORDINATOR_JOBS.has(nama)) return job.run(isi, nomor)
    if (!REGIONAL_JOBS.has(nama) || !Value.Check(Payload, isi)) throw new WorkerDown()
    if (narrowed?.key !== reach.join())
      narrowed = { key: reach.join(), jobs: createJobs(setara, { ...sistemOf(setara.config), reach }) }
    const partial = narrowed.jobs[nama] ?? job
    if (reach.includes(isi.kode_kabkota ?? isi.kabkota_sesi ?? '')) return partial.run(isi, nomor)
    // Without a schedule, an empty payload resumes interrupted work and deletes what belongs to none of it.
    const isSweep = job.cron !== undefined && Object.keys(isi).every((name) => name === '_cron')
    if (!isSweep) throw new WorkerDown()
    // An act or a start asked for this one. For the missing regencies the schedule makes it up.
    if (!('_cron' in isi)) return partial.run(isi, nomor)
    const sweep = JSON.stringify([isi, reach])
    if (swept.get(nama) !== sweep) await partial.run(isi, nomor)
    swept.set(nama, sweep)
    throw new WorkerDown()
  }
  const wrap = (nama: string, job: Job): Job => ({
    ...job,
    run: async (isi, nomor) => {
      try {
        await run(nama, job, isi, nomor)
      } catch (error) {
        if (await outage.explains(error)) await keepAttempts(setara.db, nomor)
        throw error
      }
    },
  })
  return Object.fromEntries(Object.entries(jobs).map(([nama, job]) => [nama, wrap(nama, job)]))
}

/** The queue would wait ever longer between attempts, and give the job up after four days. */
async function keepAttempts({ pools }: Database, nomor: string): Promise<void> {
  await pools.pekerja.query(
    'update graphile_worker._private_jobs set attempts = least(attempts, $2) where id = $1',
    [nomor, KEPT_ATTEMPTS],
  )
}
