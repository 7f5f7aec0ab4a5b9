import type pg from 'pg'
import type { Keterangan } from './keterangan.ts'

/** One run of pg_dump. `folder` tells its entries from those of other machines. */
export interface Dump {
  url: string
  args: readonly string[]
  folder: string
}

/** The database at one moment, for either file of a backup. */
export interface Moment {
  about: Pick<Keterangan, 'versi' | 'per' | 'basis_data' | 'titik_pulih'>
  count(isi: Keterangan['isi']): Promise<Keterangan['jumlah']>
  dumps(isi: Keterangan['isi']): Dump[]
}

export interface Snapshot {
  /** For `pg_dump --snapshot`. */
  snapshot: string
  per: string
  basis_data: string
}

/** Begins a transaction that must stay open until the last dump has begun. */
export async function takeSnapshot(client: pg.Client): Promise<Snapshot> {
  await client.query('begin isolation level repeatable read read only')
  await client.query('set local idle_in_transaction_session_timeout = 0')
  const { rows } = await client.query<Omit<Snapshot, 'per'> & { per: Date }>(
    'select pg_export_snapshot() as snapshot, now() as per, current_database() as basis_data',
  )
  const [row] = rows
  if (!row) throw new Error('no moment')
  return { ...row, per: row.per.toISOString() }
}
