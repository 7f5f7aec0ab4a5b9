import { sql } from 'kysely'
import type pg from 'pg'
import type { Tx } from '../transaction.ts'
import { findOnlyRegency } from '../citus.ts'

/** Work that setara_pekerja does later. `isi` contains ids of rows, never personal data. */
export interface NewJob {
  /** `impor.lanjut` */
  nama: string
  isi: Readonly<Record<string, string>>
  /** Jobs with the same key that have not started yet are merged into one. */
  key: string
}

const deferred = new WeakMap<Tx, NewJob[]>()

/** Adds a job to the queue in the caller's transaction: if it rolls back, there is no job. */
export async function enqueue(tx: Tx, { nama, isi, key }: NewJob): Promise<void> {
  const waiting = deferred.get(tx)
  if (waiting) {
    waiting.push({ nama, isi, key })
    return
  }
  // On Citus a job about certain rows says where they lie, so that it need not wait for another regency's worker.
  const kabkota_sesi = Object.keys(isi).length > 0 ? findOnlyRegency(tx) : null
  const payload = kabkota_sesi === null ? isi : { ...isi, kabkota_sesi }
  await sql`select enqueue_job(${nama}, ${JSON.stringify(payload)}::jsonb, ${keyOf({ nama, key })})`.execute(
    tx,
  )
}

/**
 * Adds the jobs of `run` only when it has ended. A job's key stays locked until the commit, so a transaction that then
 * waits in the program for another with that key is in a deadlock which the database cannot see.
 */
export async function deferJobs<T>(tx: Tx, run: () => Promise<T>): Promise<T> {
  const jobs: NewJob[] = []
  deferred.set(tx, jobs)
  const result = await run().finally(() => deferred.delete(tx))
  for (const job of jobs) await enqueue(tx, job)
  return result
}

/** For a running job that is about to fail: its next attempt comes this much later than the queue's own would. */
export async function postponeRetry(pekerja: pg.Pool, nomor: string, wait_ms: number): Promise<void> {
  await pekerja.query(
    "update graphile_worker._private_jobs set run_at = now() + $2 * interval '1 millisecond' where id = $1",
    [nomor, wait_ms],
  )
}

/** True while such a job is waiting or running. Only setara_pekerja can see the queue. */
export async function isEnqueued(tx: Tx, job: Pick<NewJob, 'nama' | 'key'>): Promise<boolean> {
  const { rows } = await sql<{ ada: boolean }>`
    select exists (select from graphile_worker._private_jobs
      where key = ${keyOf(job)} and attempts < max_attempts) as ada`.execute(tx)
  return rows[0]?.ada === true
}

function keyOf({ nama, key }: Pick<NewJob, 'nama' | 'key'>): string {
  return `${nama} ${key}`
}
