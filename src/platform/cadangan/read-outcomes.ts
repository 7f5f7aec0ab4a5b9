import { sql } from 'kysely'
import type pg from 'pg'
import type { Act } from '../audit/act.ts'
import type { Jenis } from './record-outcome.ts'

export interface StoredOutcome {
  jenis: Jenis
  per: Date | null
  ukuran: string | null
  satu_disk: boolean | null
  galat: string | null
  waktu: Date
}

/** Newest first. */
export async function listOutcomes({ tx }: Pick<Act, 'tx'>, most: number): Promise<StoredOutcome[]> {
  const { rows } = await sql<StoredOutcome>`
    select jenis, per, ukuran, satu_disk, galat, waktu from cadangan order by waktu desc limit ${most}`.execute(
    tx,
  )
  return rows
}

export async function findLastBackup({ tx }: Pick<Act, 'tx'>): Promise<Date | null> {
  const { rows } = await sql<{ terakhir: Date | null }>`
    select max(waktu) as terakhir from cadangan where jenis = 'dibuat' and galat is null`.execute(tx)
  return rows[0]?.terakhir ?? null
}

export interface Outcome {
  jenis: Exclude<Jenis, 'dipulihkan'>
  per: Date | null
  /** Bytes of the data file. */
  ukuran: number | null
  satu_disk: boolean | null
  galat: string | null
  waktu: Date
}

/** The newest success and the newest failure of each kind. */
export async function findNewestOutcomes(pekerja: Pick<pg.ClientBase, 'query'>): Promise<Outcome[]> {
  // a backup from a clock that was ahead would hide that backups have stopped
  const outcomes = await pekerja.query<Outcome>(
    `select * from (
       select distinct on (jenis, galat is null) jenis, per, ukuran::float8, satu_disk, galat, waktu from cadangan
       where jenis <> 'dipulihkan' and waktu <= greatest(now(), jam())
       order by jenis, galat is null, waktu desc) as newest
     order by waktu desc`,
  )
  return outcomes.rows
}
