import { sql } from 'kysely'
import type { Tx } from './transaction.ts'
import { findOnlyRegency } from './citus.ts'

/** Work that setara_pekerja does later. `isi` contains ids of rows, never personal data. */
export interface NewJob {
  /** `impor.lanjut` */
  nama: string
  isi: Readonly<Record<string, string>>
  /** Jobs with the same key that have not started yet are merged into one. */
  key: string
}

/** Adds a job to the queue in the caller's transaction: if it rolls back, there is no job. */
export async function enqueue(tx: Tx, { nama, isi, key }: NewJob): Promise<void> {
  // On Citus a job about certain rows says where they lie, so that it need not wait for another regency's worker.
  const kabkota_sesi = Object.keys(isi).length > 0 ? findOnlyRegency(tx) : null
  const payload = kabkota_sesi === null ? isi : { ...isi, kabkota_sesi }
  await sql`select enqueue_job(${nama}, ${JSON.stringify(payload)}::jsonb, ${keyOf({ nama, key })})`.execute(
    tx,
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
